using System.Text.Json.Serialization;
using DemoApp.Platform;
using DemoApp.Redis;

namespace DemoApp.Features.Diagnosis;

/// <summary>Derives what follows from a cluster's phase, such as its health and the name of its failure.</summary>
internal static class Projections
{
    public static Health HealthOf(ClusterDiagnosis cluster)
    {
        if (cluster.IsStarting)
        {
            return Health.Unknown;
        }
        if (cluster.IsAvailable)
        {
            return cluster.Phase == ClusterPhase.Degraded ? Health.Degraded : Health.Healthy;
        }
        return SymptomOf(cluster.Facts) is null ? Health.Unknown : Health.Broken;
    }

    public static RepairNeed RepairNeedOf(ClusterPhase phase, ClusterFacts facts)
    {
        if (phase == ClusterPhase.AwaitingRepair)
        {
            return RepairNeed.Needed;
        }
        return facts.CanBeRepaired && phase != ClusterPhase.Starting ? RepairNeed.Unknown : RepairNeed.None;
    }

    public static Act ActOf(Intent intent) => intent switch
    {
        Intent.Fail => Act.Break,
        Intent.Reroute => Act.Federate,
        Intent.Repair or Intent.Heal => Act.Repair,
        Intent.Reset => Act.Reset,
        _ => Act.Healthy,
    };

    /// <summary>Returns the first sign of a failure that somebody with kubectl would see, or null.</summary>
    public static (Symptom Kind, string Text)? SymptomOf(ClusterFacts facts) => facts switch
    {
        { Rec.ClusterRecovery: true } => (Symptom.RecoveryFlag, "spec.clusterRecovery is set"),
        { Rec: { IsUp: false, State: { } state } } => (Symptom.RecState, $"rec {state}"),
        _ when facts.Quorum.Pods.FirstOrDefault(pod => !pod.IsReady) is { } pod =>
            (Symptom.UnreadyPod, $"pod {pod.Name} {pod.Ready} {pod.Status}"),
        { Database: TestdbStatus.Refused } => (Symptom.Refused, "testdb Refused"),
        { Database: TestdbStatus.Silent } => (Symptom.Silent, "testdb Silent"),
        { LacksPods: true } => (Symptom.UnreadyPod, $"{facts.Quorum.Ready} of {facts.Quorum.Desired} pods ready"),
        _ => null,
    };

    public static string? FailureOf(ClusterDiagnosis cluster, ClusterIncident incident)
    {
        var isFinishingRecovery = incident.Recovery && cluster.Phase == ClusterPhase.Degraded;
        if (cluster.IsUnrepaired || isFinishingRecovery)
        {
            return "break";
        }
        if (cluster.Phase == ClusterPhase.Faulted)
        {
            // A delay that outlasts the timeouts is a silent database, whatever its kind.
            var kind = cluster.Facts.IsBlocked ? NetworkFaults.Silent : cluster.Facts.Faults[0];
            return $"fault.{kind}";
        }
        if (incident.LostPods == 0)
        {
            return null;
        }

        var survivors = cluster.Nodes.Total - incident.LostPods;
        if (survivors <= 0)
        {
            return "killPods.all";
        }
        return survivors >= cluster.Nodes.Needed ? "killPods.minority" : "killPods.majority";
    }
}

internal enum Health
{
    /// <summary>Nothing is seen to be wrong, but not everything was observed.</summary>
    Unknown,
    /// <summary>The rec is up and not in recovery, every database pod is ready, and the local database serves.</summary>
    Healthy,
    /// <summary>The cluster would be healthy, but a database pod is not ready.</summary>
    Degraded,
    /// <summary>The rec is not up or is in recovery, or the local database does not serve.</summary>
    Broken,
}

/// <summary>The first sign that a cluster is not healthy, in the order in which the signs are checked.</summary>
[JsonConverter(typeof(EnumNameConverter<Symptom>))]
internal enum Symptom
{
    /// <summary>The rec's spec.clusterRecovery is set.</summary>
    RecoveryFlag,
    /// <summary>The rec is not running.</summary>
    RecState,
    /// <summary>A database pod is not ready.</summary>
    UnreadyPod,
    /// <summary>The database refuses connections.</summary>
    Refused,
    /// <summary>The database does not answer.</summary>
    Silent,
}

[JsonConverter(typeof(EnumNameConverter<RepairNeed>))]
internal enum RepairNeed
{
    /// <summary>The database answers, or a repair cannot help now.</summary>
    None,
    /// <summary>The database is down behind a running rec, and may return by itself.</summary>
    Unknown,
    /// <summary>The operator has finished a recovery, and the database has not returned.</summary>
    Needed,
}
