using System.Net;
using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Stories;

/// <summary>The API of a talk's slides. Which slides a wait has is in the table slides.txt.</summary>
public sealed class SlideTests
{
    private const string Talk = """{"kind":"story","pause":"next","slides":true}""";

    [Fact]
    public async Task Slide_ThatIsListed_IsShown_UntilThePressStartsTheAct()
    {
        await using var program = await DemoProgram.StartAsync();
        Assert.Equal(HttpStatusCode.BadRequest, (await program.AskAsync("""{"kind":"story","slides":true}""")).Status);
        var talk = await program.BeginAsync(Talk);
        await BecomesAsync(program, talk, "ask-pods, none shown");
        Assert.Equal(HttpStatusCode.Conflict, (await program.AskAsync("", $"/{talk}/slides/reconnect")).Status);

        await program.AskAsync("", $"/{talk}/slides/ask-pods");
        await BecomesAsync(program, talk, "ask-pods, ask-pods shown");
        await program.AskAsync("", $"/{talk}/next?act=break");

        await BecomesAsync(program, talk, "result-pods defaults timeout ask-connections, none shown");
    }

    [Fact]
    public async Task Slide_ThatIsAskedOfAnotherReplica_IsShownByAll_AlsoByOneThatStartsLater()
    {
        await using var lab = await DemoProgram.StartAsync();
        await using var owner = await lab.ReplicaAsync();
        var talk = await owner.BeginAsync(Talk);
        await BecomesAsync(lab, talk, "ask-pods, none shown");

        await lab.AskAsync("", $"/{talk}/slides/ask-pods");

        await BecomesAsync(lab, talk, "ask-pods, ask-pods shown");
        await using var later = await lab.ReplicaAsync();
        await BecomesAsync(later, talk, "ask-pods, ask-pods shown");
        await later.AskAsync("", $"/{talk}/slides", HttpMethod.Delete);
        await BecomesAsync(owner, talk, "ask-pods, none shown");
    }

    private static async Task BecomesAsync(DemoProgram program, string talk, string expected) => await Until.SeenAsync(
        expected,
        async () =>
        {
            var story = JsonNode.Parse((await program.PageAsync($"/api/v1/operations/{talk}")).Body)!["story"];
            return $"{string.Join(' ', story?["slides"]?.AsArray() ?? [])}, {story?["slide"] ?? "none"} shown";
        },
        seen => seen == expected);
}
