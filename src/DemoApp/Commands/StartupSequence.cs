using DemoApp.Cli;
using DemoApp.Features.Monitoring.Probes;
using DemoApp.Features.Operations.Storage;
using DemoApp.Platform.Background;
using DemoApp.Platform.Targets;
using DemoApp.Redis;
using DemoApp.Redis.Connections;

namespace DemoApp.Commands;

/// <summary>What the program does once it listens: it warms up, tests the database of <c>--redis</c>, and prints the banner.</summary>
internal static class StartupSequence
{
    /// <param name="app">Not started yet.</param>
    public static void RunWhenStarted(WebApplication app, StartOptions start) => app.Lifetime.ApplicationStarted.Register(() =>
        _ = new ErrorBoundary(app.Logger).RunAsync("the banner", () => RunAsync(app, start), app.Lifetime.ApplicationStopping));

    private static async Task RunAsync(WebApplication app, StartOptions start)
    {
        await ShopWarmUp.RunAsync(app);
        var target = app.Services.GetRequiredService<Target>();
        if (target.Kind == TargetKind.Redis)
        {
            var site = app.Services.GetRequiredService<TestdbSites>().Home;
            await site.TestWritesAsync(app.Services.GetRequiredService<WriteCheck>(), app.Lifetime.ApplicationStopping);
            await StopIfKeysAreForeignAsync(site, app.Lifetime);
        }
        if (target.IsLab)
        {
            // The stored operations tell whether a drill resumes.
            await app.Services.GetRequiredService<OperationRegistry>().FirstSync;
        }
        // The event also fires after a start that was interrupted, or whose lab failed.
        if (!app.Lifetime.ApplicationStopping.IsCancellationRequested)
        {
            Console.WriteLine(StartBanner.Create(app, start).GetText());
        }
    }

    /// <summary>Waiting would not help, as it does for a server that is down: this is the wrong database.</summary>
    private static async Task StopIfKeysAreForeignAsync(TestdbSite site, IHostApplicationLifetime lifetime)
    {
        if (site.Config.Access.Keys == KeyOwnership.Foreign)
        {
            await Console.Error.WriteLineAsync($"The database at {site.Route.Endpoint} {site.Health.Detail}. {site.Health.Remedy}");
            Environment.ExitCode = 1;
            lifetime.StopApplication();
        }
    }
}
