using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;

namespace DemoApp.EndToEnd.Scenes;

/// <summary>Opens the pages that a running program renders, and answers their calls from a scene.</summary>
internal sealed class ScenePlayer(Browsers browsers, DemoProgram program)
{
    private readonly Dictionary<Viewer, IBrowserContext> contexts = [];

    /// <param name="ask">Gets the response to a call that the scene does not have yet. Only the recorder passes it.</param>
    public async Task<ScenePage> OpenAsync(Screen screen, Scene scene, Func<Call, Task<CallResponse>>? ask = null)
    {
        var page = new ScenePage(await browsers.CreatePageAsync(await GetContextAsync(screen.Page.Viewer)), screen.Page.Viewer, scene, ask);
        await page.LoadAsync(new Uri(program.Address, screen.Page.GetPath(scene)), screen.Page.Windows.Main);
        await page.Page.Locator(screen.Page.LastToLoad).First.WaitForAsync(new() { State = WaitForSelectorState.Attached });
        await page.AdvanceAsync(seconds: 1);
        await (screen.Open?.Invoke(page) ?? Task.CompletedTask);
        await page.AdvanceAsync(seconds: 1);
        return page;
    }

    /// <summary>A viewer's pages share one context, so that they find the program's files in its cache.</summary>
    private async Task<IBrowserContext> GetContextAsync(Viewer viewer)
    {
        if (contexts.TryGetValue(viewer, out var known))
        {
            return known;
        }

        var context = contexts[viewer] = await browsers.CreateContextAsync(new()
        {
            ReducedMotion = ReducedMotion.Reduce,
            ServiceWorkers = ServiceWorkerPolicy.Block,
            Locale = "en-GB",
            TimezoneId = "UTC",
        });
        if (viewer == Viewer.Presenter)
        {
            var page = await context.NewPageAsync();
            await page.GotoAsync($"{program.Address}admin/sign-in");
            await page.GetByLabel("Passcode").FillAsync(DemoProgram.Passcode);
            await page.Keyboard.PressAsync("Enter");
            await page.WaitForURLAsync("**/admin");
            await page.CloseAsync();
        }
        await context.AddInitScriptAsync(SceneFonts.Script);
        await context.AddInitScriptAsync(scriptPath: Path.Combine(Repository.Root, "tests", "DemoApp.EndToEnd", "Scenes", "scene-player.js"));
        return context;
    }
}
