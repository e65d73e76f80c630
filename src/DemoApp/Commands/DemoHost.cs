using DemoApp.Cli;
using DemoApp.Features.LabAdmin.NewLab;
using DemoApp.Features.Monitoring.Probes;
using DemoApp.Features.Operations.Storage;
using DemoApp.Platform.Background;
using DemoApp.Platform.Targets;
using DemoApp.Redis;
using DemoApp.Redis.Connections;

namespace DemoApp.Commands;

/// <summary>Runs the demo. Once it listens, it warms up, tests the database of <c>--redis</c>, and prints the banner.</summary>
internal sealed class DemoHost(WebApplication app, StartOptions start)
{
    private volatile int exitCode;

    /// <param name="serveFirst">Runs the first lab in place of the demo, and returns the exit code. A new lab gets the demo.</param>
    /// <returns>The exit code.</returns>
    public static Task<int> RunAsync(
        StartOptions start, Func<StartOptions, NewLabLoop, WebApplication> build, Func<WebApplication, Task<int>>? serveFirst = null) =>
        NewLabLoop.RunAsync(start, (options, loop) =>
        {
            var app = build(options, loop);
            if (serveFirst is not null && loop.Kept is null)
            {
                return app.RunToExitAsync(() => serveFirst(app));
            }
            return app.RunToExitAsync(new DemoHost(app, options).ServeAsync);
        });

    private async Task<int> ServeAsync()
    {
        DrillHost.AnnounceWhenStarted(app, start);
        app.Lifetime.ApplicationStarted.Register(() =>
            _ = new ErrorBoundary(app.Logger).RunAsync("the banner", PrintBannerAsync, app.Lifetime.ApplicationStopping));
        BrokenClusters.PrintWhenStopping(app);
        await app.RunAsync();
        return exitCode;
    }

    private async Task PrintBannerAsync()
    {
        await ShopWarmUp.RunAsync(app);
        var target = app.Services.GetRequiredService<Target>();
        if (target.Kind == TargetKind.Redis)
        {
            var site = app.Services.GetRequiredService<TestdbSites>().Home;
            await site.TestWritesAsync(app.Services.GetRequiredService<WriteCheck>(), app.Lifetime.ApplicationStopping);
            await StopIfKeysAreForeignAsync(site);
        }
        if (target.IsLab)
        {
            // The stored operations tell whether a drill resumes.
            await app.Services.GetRequiredService<OperationRegistry>().FirstSync;
        }
        // ApplicationStarted also fires after a start that was interrupted, or whose lab failed.
        if (!app.Lifetime.ApplicationStopping.IsCancellationRequested)
        {
            Console.WriteLine(StartBanner.Create(app, start).GetText());
        }
    }

    /// <summary>Waiting would not help, as it does for a server that is down: this is the wrong database.</summary>
    private async Task StopIfKeysAreForeignAsync(TestdbSite site)
    {
        if (site.Config.Access.Keys == KeyOwnership.Foreign)
        {
            await Console.Error.WriteLineAsync($"The database at {site.Route.Endpoint} {site.Health.Detail}. {site.Health.Remedy}");
            exitCode = 1;
            app.Lifetime.StopApplication();
        }
    }
}
