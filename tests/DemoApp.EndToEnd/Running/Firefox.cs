using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace DemoApp.EndToEnd.Running;

/// <summary>The Firefox of the machine, without a window, driven by WebDriver BiDi, which it speaks itself.</summary>
internal sealed partial class Firefox : IAsyncDisposable
{
    /// <summary>Before any script of a page: what breaks its policy is kept there.</summary>
    private const string Watch = """
        () => {
          window.broken = [];
          document.addEventListener("securitypolicyviolation", e => window.broken.push(`${e.violatedDirective} ${e.blockedURI}`));
        }
        """;

    /// <summary>Its user prefers dark pages (0 is dark) that do not move: colours are looked at, not their way there.</summary>
    private const string Preferences = """
        user_pref("layout.css.prefers-color-scheme.content-override", 0);
        user_pref("ui.prefersReducedMotion", 1);
        """;

    private readonly string profile = Directory.CreateTempSubdirectory("demoapp-firefox-").FullName;
    private readonly Process process;
    private readonly Lines lines;
    private BiDi driver = null!;

    private Firefox(string path)
    {
        File.WriteAllText(Path.Combine(profile, "user.js"), Preferences);
        process = Tool.Start(
            path, ["--headless", "--no-remote", "--profile", profile, "--remote-debugging-port", "0", "about:blank"],
            new Dictionary<string, string> { ["HOME"] = profile });
        lines = new Lines(process);
    }

    public static async Task<Firefox> StartAsync()
    {
        var firefox = new Firefox(PathTools.Find("firefox-esr", "firefox"));
        try
        {
            await Until.TrueAsync("Firefox's address", () => Listening().IsMatch(firefox.lines.Text), () => firefox.lines.Text);
            firefox.driver = await BiDi.ConnectAsync(new Uri(Listening().Match(firefox.lines.Text).Groups[1].Value + "/session"));
            await firefox.driver.SendAsync("session.new", JsonNode.Parse("""{"capabilities":{}}""")!);
            await firefox.driver.SendAsync("script.addPreloadScript", new JsonObject { ["functionDeclaration"] = Watch });
            return firefox;
        }
        catch
        {
            await firefox.DisposeAsync();
            throw;
        }
    }

    public async Task<FirefoxPage> OpenAsync(string address, int width, int height)
    {
        // A container of its own for each: no page has the cookies of another.
        var container = (await driver.SendAsync("browser.createUserContext", new JsonObject()))["userContext"]!.GetValue<string>();
        // A tab in the background is hidden, and a hidden page stops following the feed if its shared worker was slow to start.
        var window = await driver.SendAsync("browsingContext.create", new JsonObject { ["type"] = "window", ["userContext"] = container });
        var page = new FirefoxPage(driver, window["context"]!.GetValue<string>());
        await page.SizeAsync(width, height);
        await page.GotoAsync(address);
        return page;
    }

    public async ValueTask DisposeAsync()
    {
        if (driver is not null)
        {
            await driver.DisposeAsync();
        }
        if (!process.HasExited)
        {
            process.Signal(PosixSignal.SIGTERM);
            using var patience = new CancellationTokenSource(TimeSpan.FromSeconds(10));
            await process.WaitForExitAsync(patience.Token).ContinueWith(_ => { }, TaskScheduler.Default);
        }
        lines.Dispose();
        Directory.Delete(profile, recursive: true);
    }

    [GeneratedRegex(@"WebDriver BiDi listening on (ws://\S+)")]
    private static partial Regex Listening();
}
