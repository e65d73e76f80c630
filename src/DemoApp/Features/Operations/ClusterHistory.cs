using DemoApp.Features.Operations.Diagnosis;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations;

/// <summary>The facts about a cluster that its current state no longer shows.</summary>
/// <param name="QuorumLostAt">When the quorum was lost; null while the cluster has it or cannot be observed.</param>
/// <param name="WasReplicating">
/// Whether replication worked when the outage began: the REAADB reported it as up, and no fault has touched the link since. During an
/// outage the REAADB always reports it as down.
/// </param>
/// <param name="IsInOutage">Whether the cluster has gone down and its database has not served since.</param>
internal sealed record ClusterHistory(DateTimeOffset? QuorumLostAt, bool WasReplicating, bool IsInOutage)
{
    /// <summary>Whether the last observation showed the quorum.</summary>
    public bool HadQuorum { get; init; }

    public static ClusterHistory Unknown { get; } = new(null, WasReplicating: false, IsInOutage: false);

    /// <param name="serves">Whether the cluster's database serves requests.</param>
    /// <param name="isLinkFaulty">Whether a fault affects its replication. The operator may not have noticed that yet.</param>
    public ClusterHistory Next(ClusterSnapshot cluster, bool serves, bool isLinkFaulty = false)
    {
        if (!cluster.IsCurrent)
        {
            // The quorum may return and the link may fail unobserved.
            return new(null, IsInOutage && !serves && WasReplicating, IsInOutage);
        }

        var isMissing = Quorum.IsMissing(cluster);
        var isInOutage = isMissing || cluster.Rec is not { IsUp: true, ClusterRecovery: false } || (IsInOutage && !serves);
        // A rec in Error or in an upgrade may serve for days, so its replication status still counts.
        var isCurrent = !isInOutage || (serves && !isMissing && cluster.Rec is { ClusterRecovery: false });
        var isUp = isCurrent ? cluster.Databases.Any(one => one.Name == cluster.Database && one.IsReplicating) : WasReplicating;

        // The pods' timestamps come from another clock, so they count only for a loss that DemoApp did not see happen.
        var lostAt = QuorumLostAt ?? (HadQuorum ? null : Quorum.Of(cluster).LostAt) ?? cluster.ObservedAt;
        return new(isMissing ? lostAt : null, isUp && !isLinkFaulty, isInOutage) { HadQuorum = !isMissing };
    }
}
