using System.Collections.Immutable;
using DemoApp.Features.Live;
using DemoApp.Features.Operations;
using DemoApp.Features.Reports.Events;
using DemoApp.Features.Reports.Requests;
using DemoApp.Features.Reports.Runs;
using DemoApp.Features.Reports.Seconds;
using DemoApp.Kubernetes;
using DemoApp.Redis;
using DemoApp.Redis.Probing;
using Microsoft.Extensions.Hosting;

namespace DemoApp.Features.Reports;

/// <summary>
/// Writes down what the watches, the probers, the operations and the requests tell, each change once and in one order, and closes the
/// seconds. Commands nothing.
/// </summary>
internal sealed class TimelineRecorder(
    EventLog log, RunBook runs, SecondCloser seconds, RequestTallies requests, ClusterViews views, ClusterWatchers clusters,
    TestdbMonitor testdb,
    EndpointProbes endpoints, OperationLog operations, TimeProvider time) : BackgroundService
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
    private readonly Lock gate = new();

    /// <summary>The status of each operation as it was told last: what is noted beside it is no event.</summary>
    private readonly Dictionary<string, OperationStatus> seen = new(StringComparer.Ordinal);
    private ImmutableSortedDictionary<string, ImmutableSortedDictionary<EventKind, string>> known =
        ImmutableSortedDictionary<string, ImmutableSortedDictionary<EventKind, string>>.Empty;
    private ImmutableArray<(TestdbStatus, string)> told = [];

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        clusters.Changed += OnCluster;
        testdb.Changed += OnTestdb;
        endpoints.Changed += Look;
        operations.Changed += OnOperation;
        requests.Turned += OnTurn;
        return base.StartAsync(cancellationToken);
    }

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        clusters.Changed -= OnCluster;
        testdb.Changed -= OnTestdb;
        endpoints.Changed -= Look;
        operations.Changed -= OnOperation;
        requests.Turned -= OnTurn;
        await base.StopAsync(cancellationToken);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Second, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            seconds.Close(time.GetUtcNow(), runs.Add, stoppingToken);
            // Changes are told; while all is quiet nothing has to be looked at.
            if (runs.AwaitsTime)
            {
                Look();
            }
        }
    }

    private void OnCluster(ClusterSnapshot cluster) => Look();

    /// <summary>Raised with every PING; only a new status is worth a look.</summary>
    private void OnTestdb()
    {
        ImmutableArray<(TestdbStatus, string)> now =
            [.. testdb.Current.Select(health => (health.Status, views.RouteOf(health.Site).Service))];
        lock (gate)
        {
            if (now.SequenceEqual(told))
            {
                return;
            }
            told = now;
        }
        Look();
    }

    private void OnOperation(OperationView operation)
    {
        lock (gate)
        {
            var isNew = !seen.TryGetValue(operation.Id, out var status);
            if (!isNew && status == operation.Status)
            {
                return;
            }
            seen[operation.Id] = operation.Status;
            var (before, at) = (log.Sequence, time.GetUtcNow());
            if (OperationEvents.Of(operation, isNew, at) is { } told)
            {
                log.Add(told);
            }
            if (isNew)
            {
                var breaks = operation.Kind.Disrupts(operation);
                runs.Step(
                    new RunInput.Started(operation.StartedAt, operation.Kind, breaks, operation.Clusters, operation.By, before), Known());
            }
        }
    }

    private void OnTurn(AnswerTurn turn)
    {
        lock (gate)
        {
            var before = log.Sequence;
            var words = turn.Failed
                ? $"attendees get {turn.Status} via {turn.Way}" : $"attendees see the shop again, via {turn.Way}";
            log.Add(new(0, turn.At, EventKind.Attendees, turn.Site, words, $"{turn.Status}",
                turn.Failed ? StateOf(turn.Status) : ClusterState.Serving));
            runs.Step(new RunInput.Turned(turn.At, turn.Site, turn.Status, turn.Way, before), Known());
        }
    }

    /// <summary>The views are taken inside the order: what is written last is what was seen last.</summary>
    private void Look()
    {
        lock (gate)
        {
            var (before, was, at) = (log.Sequence, Known(), time.GetUtcNow());
            foreach (var view in views.Current)
            {
                var values = ClusterValues.Of(view);
                log.SetBaseline(view.Name, values);
                foreach (var change in known.TryGetValue(view.Name, out var old) ? ClusterEvents.Between(view.Name, old, values, at) : [])
                {
                    log.Add(change);
                }
                known = known.SetItem(view.Name, values);
            }
            runs.Step(new RunInput.Looked(World(at), before), was);
        }
    }

    private WorldHealth World(DateTimeOffset at) => new(
        at, [.. clusters.Current.Select(cluster => ClusterHealth.From(cluster, testdb[cluster.Name].Status))],
        WorldHealth.RoutesOf(clusters.Current.Select(one => (one.Name, views.RouteOf(one.Name).Service, one.Federated is not null))),
        operations.Current.Any(operation => operation.Status == OperationStatus.Running))
    {
        IsShopFailing = seconds.IsShopFailing,
    };

    private IEnumerable<ClusterStart> Known() => known.Select(cluster => new ClusterStart(cluster.Key, cluster.Value));

    private static ClusterState StateOf(int status) =>
        status == StatusCodes.Status504GatewayTimeout ? ClusterState.Silent : ClusterState.Down;
}
