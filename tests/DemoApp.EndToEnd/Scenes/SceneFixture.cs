using System.Net;
using System.Net.Sockets;
using DemoApp.EndToEnd.Deployment.Own;
using DemoApp.EndToEnd.Pages;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Scenes;

/// <summary>One browser, and the programs that render the pages' HTML. Each starts when the first test needs it.</summary>
public sealed class SceneFixture : IAsyncDisposable
{
    private readonly Dictionary<string, (DemoProgram Program, ScenePlayer Player)> renderers = [];
    private readonly Dictionary<string, ContactSheet> sheets = [];
    private readonly TcpListener silentPort = new(IPAddress.Loopback, FreePort.Next());
    private Browsers? browsers;
    private string? textWithHeader;

    internal Browsers Browsers => browsers!;

    internal Task<ScenePage> OpenAsync(string screen) => OpenAsync(Screens.Find(screen));

    internal async Task<ScenePage> OpenAsync(Screen screen) =>
        await (await GetRendererAsync(screen.Scene)).Player.OpenAsync(screen, Scene.Load(screen.Scene));

    internal async Task<DemoProgram> GetLabAsync() => (await GetRendererAsync("lab")).Program;

    /// <summary>Reads the page instead of its committed text, so that a change to the header fails only the test of that screen.</summary>
    internal async Task<string> GetTextWithHeaderAsync()
    {
        if (textWithHeader is null)
        {
            await using var page = await OpenAsync(ScreenText.ScreenWithHeader);
            textWithHeader = await ScreenText.ReadAsync(page.Page);
        }
        return textWithHeader;
    }

    internal ContactSheet GetSheet(string name) => sheets.GetValueOrDefault(name) ?? (sheets[name] = new(name));

    public async ValueTask DisposeAsync()
    {
        foreach (var sheet in sheets.Values)
        {
            await sheet.DrawAsync(Browsers);
        }
        await (browsers?.DisposeAsync() ?? ValueTask.CompletedTask);
        foreach (var (program, _) in renderers.Values)
        {
            await program.DisposeAsync();
        }
        silentPort.Dispose();
    }

    private async Task<(DemoProgram Program, ScenePlayer Player)> GetRendererAsync(string scene)
    {
        var name = scene.Split('-')[0] switch
        {
            "plain" => scene,
            "workshop" => "workshop",
            _ => "lab",
        };
        if (!renderers.TryGetValue(name, out var renderer))
        {
            browsers ??= await Browsers.StartAsync();
            var program = await StartAsync(name);
            renderers[name] = renderer = (program, new(browsers, program));
        }
        return renderer;
    }

    private async Task<DemoProgram> StartAsync(string name)
    {
        switch (name)
        {
            case "plain-redis-refused":
                return await StartFailingAsync($"127.0.0.1:{FreePort.Next()}", 500);
            case "plain-redis-silent":
                // The system accepts the connections, and nobody reads them.
                silentPort.Start();
                return await StartFailingAsync($"{silentPort.LocalEndpoint}", 504);
            case "workshop":
                return await DemoProgram.StartAsync("0.05", ScreenWalk.Team);
            default:
                return await DemoProgram.StartAsync("0.05", ScreenWalk.PublicAddress, "--Audience:Refresh=2");
        }
    }

    private static async Task<DemoProgram> StartFailingAsync(string redis, int status)
    {
        var program = OwnSetup.Start("--redis", $"redis://{redis}");
        await program.BannerAsync();
        // The page's words depend on whether a probe has already opened the circuit breaker.
        await Until.SeenAsync(
            $"{status} from an open breaker", () => program.PageAsync("/"),
            page => page.Status == status && page.Body.Contains("did not try", StringComparison.Ordinal));
        return program;
    }
}

[StartsEarly(Minutes = 3)]
[CollectionDefinition]
public sealed class SceneDefinition : ICollectionFixture<SceneFixture>;
