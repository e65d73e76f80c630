using System.Collections.Immutable;

namespace DemoApp.Features.Diagnosis;

/// <summary>The rules of the outage's phases. They read only diagnoses and operations, and both of these survive a restart.</summary>
/// <param name="Cluster">The cluster that the outage is or was in. Without an outage, it is the first cluster.</param>
/// <param name="Ending">The outage that is over, for as long as its ending holds.</param>
internal sealed record OutageState(OutagePhase Phase, string? Cluster, bool HasFailover, Ending? Ending = null)
{
    private static readonly TimeSpan RecoveredTime = TimeSpan.FromSeconds(30);

    public OutagePhase CalmPhase => HasFailover ? OutagePhase.Prepared : OutagePhase.Healthy;

    public Act Act => Phase switch
    {
        OutagePhase.Breaking => Act.Break,
        OutagePhase.Watching => Act.Watch,
        OutagePhase.FailingOver => Act.Federate,
        OutagePhase.Repairing or OutagePhase.Repaired => Act.Repair,
        OutagePhase.Resetting or OutagePhase.Closed => Act.Reset,
        _ => HasFailover ? Act.Federate : Act.Healthy,
    };

    public static OutageState Find(IReadOnlyList<ClusterDiagnosis> clusters, IReadOnlyList<Intervention> interventions, DateTimeOffset now)
    {
        var running = interventions.Where(intervention => intervention.FinishedAt is null).ToArray();
        var worst = clusters.Where(cluster => cluster.OpenIncident is not null || cluster.Facts.IsShopDown || cluster.Facts.IsDatabaseDown)
            .OrderByDescending(cluster => cluster.Facts.IsShopDown).ThenByDescending(cluster => cluster.Facts.IsDatabaseDown)
            .ThenBy(IsInMaintenance).ThenBy(cluster => cluster.Incident?.BeganAt).FirstOrDefault();
        var hasFailover = clusters.Any(cluster => cluster.Facts.IsRerouted || cluster.Facts.IsFederated);
        var state = new OutageState(default, clusters.Prepend(worst).OfType<ClusterDiagnosis>().FirstOrDefault()?.Facts.Name, hasFailover);
        if (running.Any(intervention => intervention.Intent == Intent.Reset))
        {
            return state with { Phase = OutagePhase.Resetting };
        }
        if (worst is not null && !IsInMaintenance(worst))
        {
            var isBeingRepaired = running.Any(repair => repair.Intent == Intent.Repair && repair.Clusters.Contains(worst.Facts.Name));
            return state with { Phase = isBeingRepaired ? OutagePhase.Repairing : FindPhaseDuring(worst) };
        }
        // A failure that was just accepted has no incident yet.
        var lastEnd = clusters.Max(cluster => cluster.Incident?.EndedAt) ?? DateTimeOffset.MinValue;
        if (running.FirstOrDefault(next => next.Intent == Intent.Fail && next.StartedAt > lastEnd) is { Clusters: [var target, ..] })
        {
            return state with { Phase = OutagePhase.Breaking, Cluster = target };
        }
        var last = clusters.Where(cluster => HasEnding(cluster, interventions)).MaxBy(cluster => cluster.Incident!.EndedAt);
        if (worst is not null || last?.Incident is not { EndedAt: { } end } incident || !Ending.Holds(end, clusters, interventions, now))
        {
            return state with { Phase = state.CalmPhase };
        }
        var ending = new Ending(last.Facts.Name, incident.BeganAt, end, incident.Downtime, incident.Recovery)
        {
            Takeaways = incident.Recovery ? Takeaways.Of(incident) : [],
        };
        return state with { Phase = state.FindPhaseAfter(incident, interventions, now), Cluster = ending.Cluster, Ending = ending };
    }

    /// <summary>A cluster that grows, or replaces its pods one by one, lacks a pod although nothing has failed.</summary>
    private static bool IsInMaintenance(ClusterDiagnosis cluster) =>
        cluster is { Phase: ClusterPhase.Degraded, Facts.IsShopDown: false, OpenIncident: { Recovery: false, Faults: [] } incident }
        && (cluster.Facts.IsUpdating || (incident.LostPods == 0 && cluster.Facts.Quorum.Desired > incident.ReadyBefore));

    private static OutagePhase FindPhaseDuring(ClusterDiagnosis cluster)
    {
        var (facts, incident) = (cluster.Facts, cluster.OpenIncident);
        if (!facts.IsDatabaseDown)
        {
            var isRepaired = cluster.Phase == ClusterPhase.Degraded && incident is { Recovery: true, Downtime: true };
            if (isRepaired)
            {
                return OutagePhase.Repairing;
            }
            return incident is null ? OutagePhase.FailingOver : OutagePhase.Breaking;
        }
        // A failover that was in place before the incident is no step of it.
        var hasFailedOver = facts.IsRerouted && incident?.FailedOver != false;
        var isNewlyFederated = facts.IsFederated && incident is { WasFederated: false, FailedOver: false, ReadyBefore: not null };
        if (hasFailedOver || isNewlyFederated)
        {
            return OutagePhase.FailingOver;
        }
        return cluster.TimesOut || cluster.Phase == ClusterPhase.AwaitingRepair ? OutagePhase.Watching : OutagePhase.Breaking;
    }

    private OutagePhase FindPhaseAfter(ClusterIncident incident, IReadOnlyList<Intervention> interventions, DateTimeOffset now)
    {
        if (incident.Recovery)
        {
            var wasReset = interventions.Any(reset => reset.Intent == Intent.Reset && reset.StartedAt >= incident.BeganAt);
            var hasFailedBack = incident.FailedOver && !HasFailover;
            return incident.Downtime && !wasReset && !hasFailedBack ? OutagePhase.Repaired : CalmPhase;
        }
        var hasNewRoutes =
            interventions.Any(change => change.Intent is Intent.Reset or Intent.Reroute && !(change.FinishedAt < incident.EndedAt));
        return hasNewRoutes || now - incident.EndedAt > RecoveredTime ? CalmPhase : OutagePhase.Recovered;
    }

    /// <summary>An incident that is no failure has an ending only if somebody has healed it.</summary>
    private static bool HasEnding(ClusterDiagnosis cluster, IReadOnlyList<Intervention> interventions) =>
        cluster.Incident is { EndedAt: { } end } incident && (incident.IsFailure(end) || interventions.Any(remedy =>
            remedy.Intent is Intent.Repair or Intent.Heal or Intent.Reset && remedy.Clusters.Contains(cluster.Facts.Name)
            && remedy.StartedAt >= incident.BeganAt && remedy.StartedAt <= end));
}

/// <summary>What the diagnosis needs to know of an operation.</summary>
/// <param name="FinishedAt">Null while it runs.</param>
internal sealed record Intervention(Intent Intent, ImmutableArray<string> Clusters, DateTimeOffset StartedAt, DateTimeOffset? FinishedAt);

internal enum Intent
{
    Other,
    Fail,
    Reroute,
    Repair,
    Heal,
    Reset,
    Present,
}
