using System.Collections.Immutable;
using DemoApp.Features.Operations.Diagnosis;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Kinds.Faults;
using DemoApp.Features.Operations.Stories;
using DemoApp.Kubernetes;
using DemoApp.Redis;

namespace DemoApp.Features.Operations;

/// <summary>Keeps each cluster's history and diagnosis current, whoever breaks the cluster. It is held in memory only.</summary>
internal sealed class ClusterHistories(
    ClusterWatchers clusters, TestdbMonitor testdb, TestdbSites sites, OperationLog operations, TimeProvider time) : IHostedService
{
    private readonly Lock gate = new();
    private volatile ImmutableDictionary<string, ClusterHistory> current = ImmutableDictionary<string, ClusterHistory>.Empty;
    private volatile ImmutableDictionary<string, ClusterDiagnosis> diagnoses = ImmutableDictionary<string, ClusterDiagnosis>.Empty;

    public ImmutableDictionary<string, ClusterHistory> Current => current;

    public ImmutableDictionary<string, ClusterDiagnosis> Diagnoses => diagnoses;

    /// <summary>The clusters that were in or after a recovery when DemoApp last stopped, according to its last report.</summary>
    public IReadOnlyCollection<string> LeftBroken { get; set; } = [];

    /// <summary>The ending of the last report from before DemoApp started; null if there is none.</summary>
    public Ending? StoredEnding { get; set; }

    public Task StartAsync(CancellationToken cancellationToken)
    {
        clusters.Changed += OnCluster;
        testdb.Changed += Update;
        Update();
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken)
    {
        clusters.Changed -= OnCluster;
        testdb.Changed -= Update;
        return Task.CompletedTask;
    }

    /// <summary>Another subscriber of the same changes may be called first, and then calls this itself.</summary>
    public void Update()
    {
        lock (gate)
        {
            // Until all resources are listed, missing pods are not a lost quorum.
            var all = clusters.Current;
            foreach (var cluster in all.Where(cluster => cluster.IsListed || !cluster.Connected))
            {
                var before = current.GetValueOrDefault(cluster.Name, ClusterHistory.Unknown);
                var serves = testdb[cluster.Name].Status == TestdbStatus.Serving;
                current = current.SetItem(cluster.Name, before.Next(cluster, serves, FaultAdvice.IsLinkFaulty(cluster, all)));
            }

            foreach (var cluster in all)
            {
                var route = sites.Find(cluster.Name)!.Health;
                var facts = ClusterFacts.From(cluster, testdb[cluster.Name], route.Service, route.Status);
                facts = facts with { WasLeftBroken = facts.IsDatabaseDown && WasLeftBroken(cluster.Name) };
                var diagnosis = ClusterDiagnosis.Next(diagnoses.GetValueOrDefault(cluster.Name), facts, time.GetUtcNow());
                diagnoses = diagnoses.SetItem(cluster.Name, diagnosis);
            }
        }
    }

    private void OnCluster(ClusterSnapshot cluster) => Update();

    private bool WasLeftBroken(string cluster)
    {
        var last = operations.Current.FirstOrDefault(operation =>
            operation.Subject is OperationSubject.Database or OperationSubject.Everything && operation.Clusters.Contains(cluster));
        // A running story also remembers a break with kubectl.
        var isInStory = operations.Current.Any(operation => operation.IsRunning && operation.Story?.Cluster == cluster
            && operation.Story is { IsTentative: false, Next: StoryActs.Federate or StoryActs.Repair });
        return last?.Kind is BreakKind || isInStory || LeftBroken.Contains(cluster);
    }
}
