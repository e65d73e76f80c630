using System.Text.Json.Serialization;
using DemoApp.Platform;

namespace DemoApp.Features.Diagnosis;

/// <summary>
/// The state of one cluster, whose RedisEnterpriseCluster is its rec. An outage goes Healthy, Recovering, AwaitingRepair, Healthy.
/// </summary>
[JsonConverter(typeof(EnumNameConverter<ClusterPhase>))]
internal enum ClusterPhase
{
    /// <summary>Nothing is seen to be wrong, but the database has not been probed, or the API server cannot be read.</summary>
    Unknown,
    /// <summary>The database serves, the rec is running, and all database pods are ready.</summary>
    Healthy,
    /// <summary>The database serves, but a pod is not ready, or the rec is not running.</summary>
    Degraded,
    /// <summary>A network fault is active. It cuts the database off, or else is all that is wrong.</summary>
    Faulted,
    /// <summary>A cluster recovery was requested, or the operator is recreating the pods.</summary>
    Recovering,
    /// <summary>The operator has finished a recovery, and the database has not served since.</summary>
    AwaitingRepair,
    /// <summary>The database does not serve for another reason, such as a lost quorum, or for no visible one.</summary>
    Down,
    /// <summary>The lab has not been ready since DemoApp started. That is no outage, and needs no action.</summary>
    Starting,
}

/// <summary>The rules of the phases. The first rule that fits decides, and only <see cref="IsUnrepaired"/> depends on the past.</summary>
internal static class ClusterPhases
{
    /// <summary>The operator rebuilds a cluster, but not its databases. So this holds from a recovery until the database serves.</summary>
    public static bool IsUnrepaired(bool wasUnrepaired, ClusterFacts facts)
    {
        if (facts.IsRecoveryRequested || facts.WasLeftBroken)
        {
            return true;
        }
        return wasUnrepaired && (facts.IsOperatorStartingPods || !facts.IsDatabaseServing);
    }

    public static ClusterPhase Find(ClusterFacts facts, bool isUnrepaired)
    {
        if (facts.IsStarting)
        {
            return ClusterPhase.Starting;
        }
        // A new cluster starts its pods too, which is no recovery.
        if (isUnrepaired && facts.IsOperatorStartingPods)
        {
            return ClusterPhase.Recovering;
        }
        if (facts.IsDatabaseDown && facts.IsBlocked)
        {
            // Behind such a fault, even a repaired database looks silent.
            return ClusterPhase.Faulted;
        }
        if (facts.IsDatabaseDown)
        {
            return isUnrepaired && facts.CanBeRepaired ? ClusterPhase.AwaitingRepair : ClusterPhase.Down;
        }
        if (!facts.IsDatabaseServing)
        {
            return ClusterPhase.Unknown;
        }
        if (facts.LacksPods || facts.Rec is { IsUp: false })
        {
            return ClusterPhase.Degraded;
        }
        if (!facts.Faults.IsEmpty)
        {
            return ClusterPhase.Faulted;
        }
        return facts.IsCurrent && facts.IsListed ? ClusterPhase.Healthy : ClusterPhase.Unknown;
    }
}
