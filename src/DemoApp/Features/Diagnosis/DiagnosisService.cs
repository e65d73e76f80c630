using DemoApp.Kubernetes;
using DemoApp.Platform.Background;
using DemoApp.Platform.Targets;
using DemoApp.Redis;

namespace DemoApp.Features.Diagnosis;

/// <summary>Returns when a stored operation last broke the cluster, if none has healed it since.</summary>
internal delegate DateTimeOffset? FindUnhealedBreak(string cluster);

/// <summary>Keeps each cluster's diagnosis current, whoever breaks the cluster.</summary>
internal sealed class DiagnosisService(
    ClusterWatchers clusters, TestdbMonitor testdb, TestdbSites sites, FindUnhealedBreak findBreak, TimeProvider time,
    ILogger<DiagnosisService>? logger = null, LabStatus? lab = null, IHostApplicationLifetime? lifetime = null)
    : IHostedService
{
    private readonly ErrorBoundary boundary = new(logger);
    private readonly Lock gate = new();
    private volatile ImmutableDictionary<string, ClusterDiagnosis> diagnoses = [];

    /// <summary>Is raised after each change of a cluster and each probe. Handlers must not block.</summary>
    public event Action? Changed;

    public ImmutableDictionary<string, ClusterDiagnosis> Diagnoses => diagnoses;

    /// <summary>The diagnoses at the end of the last report from before DemoApp started.</summary>
    public IReadOnlyDictionary<string, ClusterDiagnosis> Stored { get; set; } = new Dictionary<string, ClusterDiagnosis>();

    public Task StartAsync(CancellationToken cancellationToken)
    {
        clusters.Changed += _ => OnChanged();
        testdb.Changed += OnChanged;
        // The host's start waits for the lab, and whoever waits for the host may break a cluster before the next probe.
        lifetime?.ApplicationStarted.Register(OnChanged);
        Update();
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Another subscriber of the same changes may be called first, and then calls this itself.</summary>
    public void Update()
    {
        lock (gate)
        {
            try
            {
                var all = clusters.Current;
                diagnoses = all.ToImmutableDictionary(cluster => cluster.Name, cluster => Diagnose(cluster, all, time.GetUtcNow()));
            }
            catch
            {
                // The guards must not take the last diagnoses for current ones.
                diagnoses = diagnoses.ToImmutableDictionary(
                    last => last.Key,
                    last => ClusterDiagnosis.Next(last.Value, last.Value.Facts with { IsCurrent = false }, time.GetUtcNow()));
                throw;
            }
        }
    }

    private void OnChanged()
    {
        Update();
        boundary.Notify(Changed);
    }

    private ClusterDiagnosis Diagnose(ClusterSnapshot cluster, ImmutableArray<ClusterSnapshot> all, DateTimeOffset now)
    {
        var (database, route, stored) = (testdb[cluster.Name], sites.Find(cluster.Name)!.Health, Stored.GetValueOrDefault(cluster.Name));
        var facts = ClusterFacts.From(cluster, database, route.Service, route.Status);
        if (database is { IsDown: true, NeverAnswered: true })
        {
            var isStored = stored is { IsUnrepaired: true }
                || findBreak(cluster.Name) > (stored?.Incident?.EndedAt ?? DateTimeOffset.MinValue);
            facts = facts with { WasLeftBroken = isStored || (facts.CanBeRepaired && cluster.IsDatabaseInRecovery) };
        }

        var previous = diagnoses.GetValueOrDefault(cluster.Name);
        var isStarting = lab?.IsStarting(cluster.Name) == true;
        var start = LabStart.Next(previous?.Start, facts, isStarting, hasStoredIncident: stored?.OpenIncident is not null, now);
        var next = ClusterDiagnosis.Next(previous, facts, now, start);
        next = next with { History = next.History.Next(cluster, next, NetworkFaults.IsLinkFaulty(cluster, all)) };
        return stored?.Incident is { } earlier ? next.Resume(earlier, now) : next;
    }
}
