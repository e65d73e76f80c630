using Xunit;

namespace DemoApp.EndToEnd.Scenes;

/// <summary>One gesture on the drill's page sends one command.</summary>
[Collection(typeof(SceneDefinition))]
public sealed class DrillPageTests(SceneFixture scenes)
{
    [Theory]
    [InlineData("drill/drill-idle", "#start button", "/api/v1/operations")]
    [InlineData("drill/drill-debrief", "#start button", "/api/v1/operations")]
    [InlineData("drill/drill-hints", "#hint", "/api/v1/drill/hints")]
    public async Task Button_ClickedTwice_SendsOneCommand(string screen, string selector, string path)
    {
        await using var drill = await scenes.OpenAsync(screen);
        var button = drill.Page.Locator(selector).First;

        // The second click of a double click may come after the response, and a repeated key before it.
        await button.EvaluateAsync("button => { button.click(); button.click(); }");
        await drill.AdvanceAsync(seconds: 1);
        await button.DispatchEventAsync("click", new { detail = 2 });
        await drill.AdvanceAsync(seconds: 1);

        Assert.Equal([path], drill.Commands.Select(command => command.Path));
    }

    [Fact]
    public async Task Refusal_OfAStart_GoesOnceADrillRuns()
    {
        await using var drill = await scenes.OpenAsync("drill/drill-idle");
        await drill.Page.EvaluateAsync("""
            () => {
              const { fetch } = window, refusal = () => Response.json({ detail: "Busy." }, { status: 409, headers: { "X-DemoApp": "1" } });
              window.fetch = async (url, options) => (options.method === "POST" ? refusal() : fetch(url, options));
            }
            """);
        await drill.Button("Start a drill").ClickAsync();
        await drill.Page.GetByText("Busy.").WaitForAsync();

        await drill.ShowAsync("drill-hints");

        Assert.False(await drill.Page.Locator("#error").IsVisibleAsync());
    }
}
