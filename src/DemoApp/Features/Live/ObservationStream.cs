using System.Collections.Immutable;
using DemoApp.Features.Operations;
using DemoApp.Kubernetes;
using DemoApp.Redis;
using DemoApp.Redis.Probing;

namespace DemoApp.Features.Live;

/// <summary>
/// Joins the watches, the database probes and the operations into one stream, which has each change once and in one order. Subscribers are
/// called before the source goes on, so an operation is in the feed and the timeline when its caller gets the 202. They must not block.
/// </summary>
internal sealed class ObservationStream(
    ClusterViews views, ClusterWatchers watchers, TestdbMonitor testdb, EndpointProbes endpoints, OperationLog operations,
    TimeProvider time) : IHostedService
{
    private readonly Lock gate = new();
    private readonly List<Action<Observation>> subscribers = [];
    private readonly Dictionary<string, OperationStatus?> statuses = [];
    private ImmutableArray<ClusterView> clusters = views.Current;

    /// <summary>The subscriber first gets the clusters as they are, and then every change.</summary>
    public void Subscribe(Action<Observation> subscriber)
    {
        lock (gate)
        {
            subscriber(new ClustersChanged(time.GetUtcNow(), clusters, []));
            subscribers.Add(subscriber);
        }
    }

    public Task StartAsync(CancellationToken cancellationToken)
    {
        watchers.Changed += _ => ObserveClusters();
        endpoints.Changed += ObserveClusters;
        testdb.Changed += ObserveProbe;
        operations.Changed += ObserveOperation;
        operations.StopChanged += ObserveStop;
        ObserveClusters();
        return Task.CompletedTask;
    }

    /// <summary>The stream ends here, because the shutdown of the lab is not an outage.</summary>
    public Task StopAsync(CancellationToken cancellationToken)
    {
        lock (gate)
        {
            subscribers.Clear();
        }

        return Task.CompletedTask;
    }

    /// <summary>The views are read inside the lock, so the last observation always has the newest state.</summary>
    private void ObserveClusters()
    {
        lock (gate)
        {
            var previous = clusters;
            clusters = views.Current;
            var changes = previous.Zip(clusters, (before, after) => new ClusterChange(before, after))
                .Where(change => change.IsVisibleIn(LiveMessage.Options)).ToImmutableArray();
            if (!changes.IsEmpty)
            {
                PublishLocked(new ClustersChanged(time.GetUtcNow(), clusters, changes));
            }
        }
    }

    /// <summary>This runs after every PING, so it builds the views only if a status or a route has changed.</summary>
    private void ObserveProbe()
    {
        lock (gate)
        {
            if (clusters.Any(IsOutdated))
            {
                ObserveClusters();
            }
        }

        bool IsOutdated(ClusterView view)
        {
            var health = testdb[view.Name];
            return (health.Status, health.Since, views.RouteOf(view.Name)) != (view.Database.Status, view.Database.Since, view.Route);
        }
    }

    private void ObserveOperation(OperationView operation)
    {
        lock (gate)
        {
            var previous = statuses.GetValueOrDefault(operation.Id);
            statuses[operation.Id] = operation.Status;
            PublishLocked(new OperationChanged(time.GetUtcNow(), operation, previous));
        }
    }

    private void ObserveStop()
    {
        lock (gate)
        {
            PublishLocked(new StopChanged(time.GetUtcNow(), operations.Stop));
        }
    }

    private void PublishLocked(Observation observation) => subscribers.ForEach(subscriber => subscriber(observation));
}
