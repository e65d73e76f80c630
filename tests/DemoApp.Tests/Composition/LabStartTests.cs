using DemoApp.Cli;
using DemoApp.Commands;
using DemoApp.Features.Operations.Engine;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Model;
using DemoApp.Platform.Files;
using DemoApp.Redis;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Xunit;

namespace DemoApp.Tests.Composition;

/// <summary>A lab that is still starting is not broken.</summary>
[CiTier]
public sealed class LabStartTests : IAsyncDisposable
{
    private const string A = "demo-clustera";

    private readonly string folder = Directory.CreateTempSubdirectory("demoapp-start-").FullName;
    private StartOptions start = null!;
    private WebApplication app = null!;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    private ObservedStates States => app.Services.GetRequiredService<ObservedStates>();

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        Directory.Delete(folder, recursive: true);
    }

    [Fact]
    public async Task Banner_OfALabThatCreatesItsDatabases_SaysThatTheyAreStarting()
    {
        // At this pace, a cluster needs about four minutes.
        await StartAsync(TimeSpan.Zero, "--Lab:Bootstrap=true", "--Lab:Pace=10");
        await States.Looked.WaitAsync(Until.Timeout, Ct);

        Assert.Equal(
            [
                "demo-clustera is still starting. Its shop shows an error page until its database serves.",
                "demo-clusterb is still starting. Its shop shows an error page until its database serves.",
            ],
            StartBanner.Create(app, start).Broken);
    }

    [Fact]
    [FullTier("It holds the lab back for longer than a request waits for its route.")]
    public async Task Restart_DuringAFailover_WithASlowLab_KeepsTheShop_AndNamesTheBrokenDatabase()
    {
        await StartAsync(TimeSpan.Zero, "--Lab:Pace=0.05");
        await Until.TrueAsync("healthy clusters", () => States.Current.FindUnsettled() is null);
        await RunAsync(new BreakRequest([A]));
        await RunAsync(new FederateRequest([A]));
        await StopAsync();

        var started = StartAsync(TimeSpan.FromSeconds(12), "--Lab:Pace=0.05");
        var site = app.Services.GetRequiredService<TestdbSites>().Home;
        await Until.TrueAsync("the web server", () => app.Urls.Any(url => !url.EndsWith(":0", StringComparison.Ordinal)));
        var call = site.CallAsync((_, attempt) => Task.FromResult(attempt.Route.Service), Ct);
        await started;

        Assert.Equal(TestdbRoute.Federated, await call);
        Assert.StartsWith($"× {A}: ", StartBanner.Create(app, start).Broken[0], StringComparison.Ordinal);
    }

    private Task StartAsync(TimeSpan labDelay, params string[] settings)
    {
        string[] arguments =
        [
            "--applicationName=DemoApp", "--Urls=http://127.0.0.1:0", "--Lab:KubernetesPort=0", "--Lab:TestdbPort=0",
            $"--Lab:DataDirectory={folder}", .. GenerousLimits.Arguments, .. settings,
        ];
        start = new(AppFolders.Find(AppContext.BaseDirectory), arguments, Room: false);
        app = Program.Build(start, builder => builder.Services.Insert(0, ServiceDescriptor.Singleton<IHostedService>(new Delay(labDelay))));
        return app.StartAsync(Ct);
    }

    private async Task StopAsync()
    {
        await app.StopAsync(CancellationToken.None);
        await app.DisposeAsync();
    }

    private async Task RunAsync(OperationRequest request)
    {
        var id = (await app.Services.GetRequiredService<OperationEngine>().StartAsync(request, new("presenter"), null, Ct)).Id;
        var log = app.Services.GetRequiredService<OperationLog>();
        await Until.TrueAsync($"the success of the {request.Kind}", () => log.Find(id)!.Status == OperationStatus.Succeeded);
    }

    /// <summary>The lab starts its API servers in its own StartedAsync, which the host calls after this one.</summary>
    private sealed class Delay(TimeSpan duration) : IHostedLifecycleService
    {
        public Task StartedAsync(CancellationToken cancellationToken) => Task.Delay(duration, TimeProvider.System, cancellationToken);

        public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
