using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.Playwright;

namespace DemoApp.EndToEnd.Scenes;

/// <summary>A page that shows a scene. Its clock stands still until the test advances it.</summary>
internal sealed class ScenePage(IPage page, Viewer viewer, Scene first, Func<Call, Task<CallResponse>>? ask) : IAsyncDisposable
{
    private Scene scene = first;

    public IPage Page => page;

    /// <summary>The calls that would have changed something. Each was answered with 202.</summary>
    public ConcurrentQueue<Call> Commands { get; } = [];

    /// <summary>The calls that the scene has no response to. Each failed like a lost request.</summary>
    public ConcurrentQueue<string> Unanswered { get; } = [];

    public async Task LoadAsync(Uri address, Window window)
    {
        await page.ExposeFunctionAsync("answerCall", async (string call) =>
            JsonSerializer.Serialize(await AnswerAsync(call), JsonSerializerOptions.Web));
        await page.SetViewportSizeAsync(window.Width, window.Height);
        await page.GotoAsync($"{address}");
    }

    public Task AdvanceAsync(int seconds) => page.EvaluateAsync("milliseconds => scene.advance(milliseconds)", seconds * 1000);

    /// <summary>Sends the snapshot of another scene, and answers from that scene from now on.</summary>
    public async Task ShowAsync(string name)
    {
        scene = Scene.Load(name);
        await page.EvaluateAsync("() => scene.showNext()");
        await AdvanceAsync(seconds: 1);
    }

    public async Task ResizeAsync(Window window)
    {
        await page.SetViewportSizeAsync(window.Width, window.Height);
        await page.EvaluateAsync("() => scene.settle()");
    }

    /// <summary>Hides the page for that time, as a phone's locked screen does.</summary>
    public async Task LockAsync(int seconds)
    {
        await page.EvaluateAsync("() => scene.setVisibility('hidden')");
        await AdvanceAsync(seconds);
        await page.EvaluateAsync("() => scene.setVisibility('visible')");
    }

    /// <summary>Lets DemoApp be gone for so long that the page has noticed it.</summary>
    public async Task DisconnectAsync()
    {
        await page.EvaluateAsync("() => scene.disconnect()");
        await AdvanceAsync(seconds: 10);
    }

    public ILocator Button(string name) => page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true });

    public ValueTask DisposeAsync() => new(page.CloseAsync());

    private async Task<CallResponse?> AnswerAsync(string text)
    {
        var (call, responses) = (Call.Parse(text), scene.Responses[viewer]);
        if (!call.IsSafe)
        {
            Commands.Enqueue(call);
            return new(202, new JsonObject());
        }
        if (call.AsksForNews)
        {
            return null;
        }

        lock (responses)
        {
            if (responses.TryGetValue(text, out var recorded))
            {
                return recorded;
            }
        }
        if (ask is null)
        {
            Unanswered.Enqueue(text);
            return null;
        }

        var response = await ask(call);
        lock (responses)
        {
            responses.TryAdd(text, response);
            return responses[text];
        }
    }
}
