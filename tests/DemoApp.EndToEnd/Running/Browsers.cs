using System.Collections.Concurrent;
using Microsoft.Playwright;
using Xunit;

namespace DemoApp.EndToEnd.Running;

/// <summary>The Chromium of the machine, without a window.</summary>
internal sealed class Browsers : IAsyncDisposable
{
    /// <summary>The headless shell first: it is the same engine, and builds no browser window around each page.</summary>
    private static readonly string[] Names = ["chromium-headless-shell", "chromium", "chromium-browser", "google-chrome"];

    private readonly ConcurrentQueue<string> complaints = [];
    private readonly IPlaywright playwright;
    private readonly IBrowser browser;

    private Browsers(IPlaywright playwright, IBrowser browser) => (this.playwright, this.browser) = (playwright, browser);

    public static Task<Browsers> StartAsync() => FailedFixtures.GuardAsync("Chromium", LaunchAsync);

    private static async Task<Browsers> LaunchAsync()
    {
        var path = PathTools.Find(Names);
        Assertions.SetDefaultExpectTimeout((float)Until.Timeout.TotalMilliseconds);
        var playwright = await Playwright.CreateAsync();
        return new(playwright, await playwright.Chromium.LaunchAsync(new() { ExecutablePath = path, Args = ["--no-sandbox", "--disable-gpu"] }));
    }

    /// <summary>Opens a page without motion, because without a GPU the diagram's animation takes a fifth of a core.</summary>
    public Task<IPage> OpenAsync(string address, int width = 1440, int height = 1000, ColorScheme colours = ColorScheme.Light) =>
        OpenAsync(address, new BrowserNewContextOptions
        {
            ViewportSize = new() { Width = width, Height = height },
            ColorScheme = colours,
            ReducedMotion = ReducedMotion.Reduce,
        });

    /// <param name="prepare">What has to be there before the page is asked for.</param>
    public async Task<IPage> OpenAsync(string address, BrowserNewContextOptions how, Func<IBrowserContext, Task>? prepare = null)
    {
        var context = await CreateContextAsync(how);
        await (prepare?.Invoke(context) ?? Task.CompletedTask);
        var page = await CreatePageAsync(context);
        await page.GotoAsync(address);
        return page;
    }

    public async Task<IBrowserContext> CreateContextAsync(BrowserNewContextOptions how)
    {
        var context = await browser.NewContextAsync(how);
        context.SetDefaultTimeout((float)Until.Timeout.TotalMilliseconds);
        return context;
    }

    /// <summary>Returns an empty page whose errors count as complaints.</summary>
    public async Task<IPage> CreatePageAsync(IBrowserContext context)
    {
        var page = await context.NewPageAsync();
        page.PageError += (_, error) => complaints.Enqueue($"{page.Url}: {error}");
        page.Console += (_, message) =>
        {
            if (message.Type == "error" && !IsPartOfTheDemo(message))
            {
                complaints.Enqueue($"{page.Url}: {message.Text} ({message.Location})");
            }
        };
        return page;
    }

    /// <summary>The shop fails on purpose.</summary>
    private static bool IsPartOfTheDemo(IConsoleMessage message) => HasStatus(message, "50") || IsUntimelyExperiment(message);

    /// <summary>A phone may send a request after its slide has gone, or after a reload while its last one still waits.</summary>
    private static bool IsUntimelyExperiment(IConsoleMessage message) =>
        message.Location.Contains("/api/v1/experiment", StringComparison.Ordinal)
        && (HasStatus(message, "409") || HasStatus(message, "429"));

    private static bool HasStatus(IConsoleMessage message, string start) =>
        message.Text.Contains($"status of {start}", StringComparison.Ordinal);

    /// <summary>Opens the console by the passcode, which works more than once, unlike the banner's link.</summary>
    public async Task<IPage> SignInAsync(DemoProgram program)
    {
        var console = await OpenAsync($"{program.Address}admin/sign-in");
        await console.GetByLabel("Passcode").FillAsync(DemoProgram.Passcode);
        await console.Keyboard.PressAsync("Enter");
        await console.OpenFormAsync("Break");
        return console;
    }

    /// <summary>No page threw anything or refused to load something, but for the answers that are the demo.</summary>
    public void AssertNoComplaints()
    {
        var text = string.Join('\n', complaints);
        complaints.Clear();
        Assert.True(text == "", text);
    }

    /// <summary>Closes every page, because an open one keeps asking the program, and forgets their complaints.</summary>
    public async Task ClosePagesAsync()
    {
        await Task.WhenAll(browser.Contexts.Select(context => context.CloseAsync()).ToArray());
        complaints.Clear();
    }

    /// <summary>With SCREENSHOTS=1, keeps what the page looks like under test-output/screenshots.</summary>
    public static Task KeepAsync(IPage page, string name) => Repository.KeepsScreenshots
        ? page.ScreenshotAsync(new() { Path = Repository.Output("screenshots", $"{name}.png"), FullPage = true })
        : Task.CompletedTask;

    /// <summary>Presses a presenter's button once it can be. The press must start an operation.</summary>
    public static async Task PressAsync(IPage console, string button)
    {
        var filled = console.GetByRole(AriaRole.Button, new() { Name = button, Exact = true });
        await Assertions.Expect(filled).ToBeEnabledAsync();
        var answer = await console.RunAndWaitForResponseAsync(
            () => filled.ClickAsync(),
            answer => answer.Request.Method == "POST" && answer.Url.EndsWith(OperationCalls.Address, StringComparison.Ordinal));
        // Chromium may already have dropped the body, so it is read only for the message of a failure.
        if (answer.Status != 202)
        {
            Assert.Fail($"{button}: {answer.Status} {await answer.TextAsync()}");
        }
    }

    public async ValueTask DisposeAsync()
    {
        await browser.DisposeAsync();
        playwright.Dispose();
    }
}
