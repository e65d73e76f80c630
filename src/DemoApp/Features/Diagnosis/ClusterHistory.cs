using DemoApp.Kubernetes;

namespace DemoApp.Features.Diagnosis;

/// <summary>The facts about a cluster that its current state no longer shows.</summary>
/// <param name="QuorumLostAt">When the quorum was lost; null while the cluster has it or cannot be observed.</param>
/// <param name="WasReplicating">
/// Whether replication worked when the outage began: the REAADB reported it as up, and no fault has touched the link since. During an
/// outage the REAADB always reports it as down.
/// </param>
internal sealed record ClusterHistory(DateTimeOffset? QuorumLostAt, bool WasReplicating)
{
    /// <summary>Whether the last observation showed the quorum.</summary>
    public bool HadQuorum { get; init; }

    public static ClusterHistory Unknown { get; } = new(null, WasReplicating: false);

    /// <param name="isLinkFaulty">Whether a fault affects its replication. The operator may not have noticed that yet.</param>
    public ClusterHistory Next(ClusterSnapshot cluster, ClusterDiagnosis diagnosis, bool isLinkFaulty = false)
    {
        var (serves, lacksQuorum) = (diagnosis.Facts.IsDatabaseServing, Quorum.IsMissing(cluster));
        if (!cluster.IsCurrent || !cluster.IsListed)
        {
            // The quorum may return and the link may fail unobserved.
            return new(null, diagnosis.HasLostNodes && !serves && WasReplicating);
        }

        // A rec in Error or in an upgrade may serve for days, so its replication status still counts.
        var servesWithQuorum = serves && !lacksQuorum && !diagnosis.InRecovery;
        var isReplicating = WasReplicating;
        if (!diagnosis.HasLostNodes || servesWithQuorum)
        {
            isReplicating = cluster.Databases.Any(database => database.Name == cluster.Database && database.IsReplicating);
        }

        var lostAt = lacksQuorum ? FindQuorumLoss(cluster) : null;
        return new(lostAt, isReplicating && !isLinkFaulty) { HadQuorum = !lacksQuorum };
    }

    private DateTimeOffset? FindQuorumLoss(ClusterSnapshot cluster)
    {
        // The pods' timestamps come from another clock, so they count only for a loss that DemoApp did not see happen.
        var accordingToPods = HadQuorum ? null : Quorum.Of(cluster).LostAt;
        return QuorumLostAt ?? accordingToPods ?? cluster.ObservedAt;
    }
}
