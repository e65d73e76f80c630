using System.Collections.Immutable;
using System.Text.Json.Nodes;
using DemoApp.Auth;
using DemoApp.Features.Applications;
using DemoApp.Features.Audience;
using DemoApp.Features.Live;
using DemoApp.Features.Operations;
using DemoApp.Features.Operations.Engine;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Reports;
using DemoApp.Features.Reports.Model;
using DemoApp.Features.Reports.Storage;
using DemoApp.Features.Room;
using DemoApp.Features.Room.Experiments;
using DemoApp.Features.Room.Questions;
using DemoApp.Features.Sites;
using DemoApp.Features.Strategies;
using DemoApp.Features.Talk;
using DemoApp.Kubernetes;
using DemoApp.Lab.Hosting;
using DemoApp.Platform;
using DemoApp.Platform.Targets;
using DemoApp.Redis;
using DemoApp.Tests.Features.Talk.Lessons;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace DemoApp.Tests.Features.Operations.FailureMatrix;

/// <summary>Sends a request on, or returns what the replica gets instead.</summary>
internal delegate Task<HttpResponseMessage> Interceptor(
    string cluster, HttpRequestMessage request, string body, Func<Task<HttpResponseMessage>> send);

/// <summary>
/// The operations of one replica with all that they observe, and no web server. They run on the given clock. The watches and probes keep
/// the real one, because the lab does.
/// </summary>
internal sealed class TestReplica : IAsyncDisposable
{
    private readonly IHost host;
    private int callsInFlight;
    private volatile bool isDead;

    /// <param name="reports">The folder for the reports. Without one, the replica records no runs.</param>
    public TestReplica(LabAddresses lab, TimeProvider clock, TargetKind kind, string? reports = null)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        var (services, settings) = (builder.Services, builder.Configuration);
        settings.AddInMemoryCollection(lab.Clusters.SelectMany((cluster, n) => new Dictionary<string, string?>
        {
            [$"Clusters:{n}:Name"] = cluster.Name,
            [$"Clusters:{n}:Context"] = cluster.Name,
            [$"Clusters:{n}:Kubeconfig"] = lab.Kubeconfig,
            [$"Clusters:{n}:Testdb"] = $"{cluster.Testdb}",
            [$"Clusters:{n}:Federated"] = $"{cluster.TestdbFederated}",
            [$"Clusters:{n}:ReplicationAddress"] = cluster.Name,
        }));
        settings.AddCommandLine(GenerousLimits.Arguments);
        settings["Operations:RemoveNodes"] = "true";
        settings["Testdb:QuietProbeInterval"] = "150ms";
        var target = Target.Bind(settings) with { Kind = kind };
        ImmutableArray<ClusterConfig> clusters =
        [
            .. target.Clusters.Select(ClusterConfig.From)
                .Select(cluster => cluster with { CreateHandler = () => new Handler(this, cluster.Name) }),
        ];
        services.AddSingleton(clock).AddSingleton(_ => new RunningClock(TimeProvider.System));
        services.AddSingleton(target).AddClusters(_ => clusters);
        services.AddTestdb(settings).AddSingletonWithRunningClock<TestdbMonitor>().AddHostedService<ClusterFollower>().AddApplications();
        services.AddSingleton(new PresenterOptions()).AddOperations(settings).AddTalk<ModelMeter>();
        services.AddSingleton<RoomPredictions>().AddSingleton<PredictionObserver>().AddAudience(settings);
        if (reports is not null)
        {
            settings["Report:Directory"] = reports;
            services.AddSingleton<ClusterViews>().AddSingleton<EndedRuns>().AddSingleton<ExperimentRunner>().AddSingleton<RoomExchange>();
            services.AddSingleton<ObservationStream>().AddHostedService(provider => provider.GetRequiredService<ObservationStream>());
            services.AddTimeline(settings, reports).AddStrategies();
        }
        host = builder.Build();
    }

    /// <summary>Sees every request, the watches too.</summary>
    public Interceptor Intercept { get; set; } = (_, _, _, send) => send();

    public OperationEngine Engine => Get<OperationEngine>();

    public OperationLog Log => Get<OperationLog>();

    public ObservedState State => Get<ObservedStates>().Current;

    /// <summary>The name under which it holds Leases; null until it has taken one.</summary>
    public string? Holder { get; private set; }

    public bool IsDead => isDead;

    public bool IsWaitingForApi => Volatile.Read(ref callsInFlight) > 0;

    public T Get<T>() where T : notnull => host.Services.GetRequiredService<T>();

    public Task StartAsync() => host.StartAsync();

    /// <summary>No request of the replica reaches a cluster any more, so it cannot clean up, as after kill -9.</summary>
    public void Kill() => isDead = true;

    /// <summary>Holds the current call back. It does not count as on its way, so the lab's clock goes on.</summary>
    public async Task StallAsync(Task until)
    {
        Interlocked.Decrement(ref callsInFlight);
        await until;
        Interlocked.Increment(ref callsInFlight);
    }

    public async ValueTask DisposeAsync()
    {
        Kill();
        if (host.Services.GetService<ReportWriter>() is { } writer)
        {
            await writer.FinishAsync(CancellationToken.None);
        }
        using var now = new CancellationTokenSource(TimeSpan.FromMilliseconds(50));
        await host.StopAsync(now.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        host.Dispose();
    }

    private sealed class Handler(TestReplica replica, string cluster) : DelegatingHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var body = request.Content is null ? "" : await request.Content.ReadAsStringAsync(CancellationToken.None);
            if (body.Contains("holderIdentity", StringComparison.Ordinal))
            {
                replica.Holder ??= $"{JsonNode.Parse(body)!["spec"]!["holderIdentity"]}";
            }

            Interlocked.Increment(ref replica.callsInFlight);
            try
            {
                // A request that was sent arrives, also if its sender has stopped waiting.
                var token = request.Method == HttpMethod.Get ? cancellationToken : CancellationToken.None;
                var response = await replica.Intercept(cluster, request, body, () => replica.IsDead
                    ? throw new HttpRequestException(HttpRequestError.ConnectionError, "the replica is dead")
                    : base.SendAsync(request, token));
                cancellationToken.ThrowIfCancellationRequested();
                return response;
            }
            finally
            {
                Interlocked.Decrement(ref replica.callsInFlight);
            }
        }
    }
}
