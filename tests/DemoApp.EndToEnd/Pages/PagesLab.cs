using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;
using Xunit;

namespace DemoApp.EndToEnd.Pages;

/// <summary>One program and one browser for all that can be tried while nothing is broken.</summary>
public sealed class PagesLab : SharedLab
{
    protected override string[] Settings => ["--Audience:Refresh=1"];

    /// <param name="worker">With the service worker, which plain http beyond this machine does not have.</param>
    internal async Task<IPage> OpenAsync(
        string path = "/", bool script = true, bool worker = false, Func<IBrowserContext, Task>? prepare = null) =>
        await (await BrowsersAsync()).OpenAsync(
            new Uri(Program.Address, path).ToString(),
            new()
            {
                ViewportSize = new() { Width = 390, Height = 844 }, JavaScriptEnabled = script,
                ServiceWorkers = worker ? ServiceWorkerPolicy.Allow : ServiceWorkerPolicy.Block,
            },
            prepare);
}

/// <summary>Base of tests that share the <see cref="PagesLab"/>. Their pages are closed after each test.</summary>
public abstract class PagesLabTests(PagesLab lab) : IAsyncLifetime
{
    private protected PagesLab Lab => lab;

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        await lab.ClosePagesAsync();
        GC.SuppressFinalize(this);
    }
}

[CollectionDefinition(nameof(PagesLab))]
public sealed class PagesLabDefinition : ICollectionFixture<PagesLab>;
