using System.Text.Json.Serialization;
using DemoApp.Kubernetes;
using DemoApp.Redis;

namespace DemoApp.Features.Operations;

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

/// <summary>The one definition of a healthy cluster, for guards, reports, the feed and replays.</summary>
/// <param name="Why">Describes the symptom.</param>
/// <param name="Serves">Whether the local database serves.</param>
internal sealed record ClusterHealth(string Name, Health Health, Symptom? Symptom, string? Why, bool Serves)
{
    public bool IsImpaired => Symptom is not null;

    public static ClusterHealth From(ClusterSnapshot cluster, TestdbStatus testdb) =>
        cluster.HasKubernetes
            ? From(cluster.Name, cluster.IsCurrent, cluster.Rec, cluster.Pods, testdb)
            : FromPlainRedis(cluster.Name, testdb);

    public static ClusterHealth FromPlainRedis(string name, TestdbStatus testdb) =>
        testdb == TestdbStatus.Serving
            ? new(name, Health.Healthy, null, null, Serves: true)
            : From(name, isCurrent: true, null, [], testdb);

    public static ClusterHealth From(string name, bool isCurrent, RecSnapshot? rec, IEnumerable<PodSnapshot> pods, TestdbStatus testdb)
    {
        (Symptom? Symptom, string? Why) sign = rec switch
        {
            { ClusterRecovery: true } => (Operations.Symptom.RecoveryFlag, "spec.clusterRecovery is set"),
            { IsUp: false, State: { } state } => (Operations.Symptom.RecState, $"rec {state}"),
            _ when pods.FirstOrDefault(pod => pod is { IsNode: true, IsReady: false }) is { } pod =>
                (Operations.Symptom.UnreadyPod, $"pod {pod.Name} {pod.Ready} {pod.Status}"),
            _ when testdb == TestdbStatus.Refused => (Operations.Symptom.Refused, $"testdb {testdb}"),
            _ when testdb == TestdbStatus.Silent => (Operations.Symptom.Silent, $"testdb {testdb}"),
            _ => (null, null),
        };
        var serves = testdb == TestdbStatus.Serving;
        var health = isCurrent && rec is { IsUp: true, ClusterRecovery: false } && serves
            ? sign.Symptom is null ? Health.Healthy : Health.Degraded
            : sign.Symptom is null ? Health.Unknown : Health.Broken;
        return new(name, health, sign.Symptom, sign.Why, serves);
    }
}
