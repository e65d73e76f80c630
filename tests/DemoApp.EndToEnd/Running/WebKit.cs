using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Xunit;

namespace DemoApp.EndToEnd.Running;

/// <summary>Debian's WebKit on a virtual display, driven by WebDriver.</summary>
internal sealed class WebKit : IAsyncDisposable
{
    /// <summary>
    /// A room's address is no secure context, but 127.0.0.1 is one. Its IPv4-mapped form is not, and needs no name lookup. A host name would
    /// need nss_wrapper, which sometimes fails when WebKit looks up IPv4 and IPv6 at the same time.
    /// </summary>
    private const string Host = "[::ffff:127.0.0.1]";

    /// <summary>
    /// WebDriver has no access to the console, so this runs with every look at a page. A module that failed before the first look fails
    /// again when it is imported. The errors are stored, because they must outlast the page.
    /// </summary>
    private const string CollectErrors = """
        if (!window.collects && location.protocol === "http:" && document.readyState === "complete") {
          window.collects = true;
          const keep = (error) => localStorage.setItem("errors", `${localStorage.errors ?? ""}${location.pathname}: ${error}\n`);
          addEventListener("error", (event) => keep(`${event.message} in ${event.filename}:${event.lineno}`));
          addEventListener("unhandledrejection", (event) => keep(event.reason));
          addEventListener("securitypolicyviolation", (event) => keep(`${event.violatedDirective} ${event.blockedURI}`));
          for (const script of document.querySelectorAll("script[type=module]")) import(script.src).catch(keep);
        }
        """;

    /// <summary>An SVG element has no innerText.</summary>
    private const string TextOf = "(element) => element.innerText ?? element.textContent";

    private readonly string home = Directory.CreateTempSubdirectory("demoapp-webkit-").FullName;
    private readonly HttpClient http = new() { Timeout = Until.Timeout };
    private readonly Stack<(Process Process, Lines Output)> started = [];
    private string? session;

    public static async Task<WebKit> StartAsync()
    {
        PathTools.Require("WebKitWebDriver", "Xvfb");
        var webKit = new WebKit();
        try
        {
            await webKit.ConnectAsync();
            return webKit;
        }
        catch
        {
            await webKit.DisposeAsync();
            throw;
        }
    }

    /// <summary>Opens the address in a new window, and returns the window's handle.</summary>
    public async Task<string> OpenAsync(string address, int width, int height)
    {
        var window = $"{(await SendAsync("window/new", new { type = "window" }))!["handle"]}";
        await SwitchToAsync(window);
        await SendAsync("window/rect", new { width, height });
        await SendAsync("url", new { url = new UriBuilder(address) { Host = Host }.Uri });
        // The driver reports no error for a page that did not load. The browser shows the reason on about:blank.
        await Until.SeenAsync(
            address, () => ReadAsync("`${location.href} ${document.body?.innerText}`"),
            page => page.StartsWith("http:", StringComparison.Ordinal));
        return window;
    }

    public Task SwitchToAsync(string window) => SendAsync("window", new { handle = window });

    public Task BackAsync() => SendAsync("back", new { });

    public async Task<string> ReadAsync(string expression) =>
        $"{await SendAsync("execute/sync", new { script = $"{CollectErrors} return {expression};", args = Array.Empty<int>() })}";

    /// <summary>Waits until a loaded page shows the text in a matching element.</summary>
    public Task SeesAsync(string selector, string text) => Until.SeenAsync(
        $"'{text}' in {selector}",
        () => ReadAsync($"window.collects && Array.from(document.querySelectorAll({Quote(selector)}), {TextOf}).join()"),
        seen => seen.ReplaceLineEndings(" ").Contains(text, StringComparison.Ordinal));

    /// <summary>Clicks with the pointer, once the element has the text and is enabled.</summary>
    public async Task ClickAsync(string selector, string text)
    {
        selector += ":not(:disabled, [aria-disabled=true])";
        await SeesAsync(selector, text);
        await ReadAsync($"document.querySelector({Quote(selector)}).scrollIntoView({{ block: 'center' }})");
        var element = await SendAsync("element", new { @using = "css selector", value = selector });
        await SendAsync($"element/{element!.AsObject().Single().Value}/click", new { });
    }

    public async Task AssertNoScriptErrorsAsync() => Assert.Equal("", await ReadAsync("localStorage.errors ?? ''"));

    public async ValueTask DisposeAsync()
    {
        foreach (var (process, output) in started)
        {
            // Xvfb removes its socket only if it is asked to end.
            if (process.ProcessName == "Xvfb")
            {
                process.Signal(PosixSignal.SIGTERM);
            }
            else
            {
                process.Kill(entireProcessTree: true);
            }
            await process.WaitForExitAsync();
            output.Dispose();
        }
        http.Dispose();
        Directory.Delete(home, recursive: true);
    }

    private static string Quote(string text) => JsonSerializer.Serialize(text);

    private static int FreePort()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return ((IPEndPoint)listener.LocalEndpoint).Port;
    }

    private async Task ConnectAsync()
    {
        var screen = Start("Xvfb", ["-displayfd", "1", "-nolisten", "tcp", "-screen", "0", "1920x1200x24"], []);
        string? FindDisplay() => screen.Text.Split('\n', StringSplitOptions.TrimEntries).FirstOrDefault(line => int.TryParse(line, out _));
        await Until.TrueAsync("the display's number", () => FindDisplay() is not null, () => screen.Text);

        var port = FreePort();
        Start("WebKitWebDriver", [$"--port={port}"], new()
        {
            ["DISPLAY"] = $":{FindDisplay()}",
            ["HOME"] = home,
            // uPlot fails in a browser whose language is C.
            ["LC_ALL"] = "en_US.UTF-8",
            // A container has neither a GPU nor the namespaces that the sandbox needs.
            ["WEBKIT_DISABLE_SANDBOX_THIS_IS_DANGEROUS"] = "1",
            ["WEBKIT_DISABLE_COMPOSITING_MODE"] = "1",
            ["WEBKIT_DISABLE_DMABUF_RENDERER"] = "1",
        });
        http.BaseAddress = new($"http://127.0.0.1:{port}/");
        await Until.SeenAsync(
            "WebKit's driver", () => http.GetStringAsync("status").ContinueWith(status => status.IsCompletedSuccessfully), isUp => isUp);
        session = $"session/{(await SendAsync("session", new { capabilities = new { } }))!["sessionId"]}/";
    }

    private Lines Start(string program, string[] arguments, Dictionary<string, string> environment)
    {
        var process = Tool.Start(program, arguments, environment);
        started.Push((process, new Lines(process)));
        return started.Peek().Output;
    }

    private async Task<JsonNode?> SendAsync(string command, object body)
    {
        // The driver does not read a chunked body.
        using var content = new StringContent(JsonSerializer.Serialize(body), Encoding.UTF8, "application/json");
        using var response = await http.PostAsync(session + command, content);
        var text = await response.Content.ReadAsStringAsync();
        return response.IsSuccessStatusCode ? JsonNode.Parse(text)!["value"] : throw new HttpRequestException($"{command}: {text}");
    }
}
