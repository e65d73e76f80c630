using DemoApp.Features.Diagnosis;
using DemoApp.Kubernetes;
using DemoApp.Redis;
using DemoApp.Tests.Features.Operations;

namespace DemoApp.Tests.Features.Diagnosis;

/// <summary>Follows a cluster's history together with the diagnosis that it depends on.</summary>
internal sealed record Observed(ClusterHistory History, ClusterDiagnosis? Diagnosis)
{
    public static Observed Nothing { get; } = new(ClusterHistory.Unknown, null);

    public bool WasReplicating => History.WasReplicating;

    public DateTimeOffset? QuorumLostAt => History.QuorumLostAt;

    public Observed Next(ClusterSnapshot cluster, bool serves, bool isLinkFaulty = false)
    {
        var status = serves ? TestdbStatus.Serving : TestdbStatus.Silent;
        var facts = ClusterFacts.From(cluster, Worlds.Health(cluster.Name, status), TestdbRoute.Own, status);
        var diagnosis = ClusterDiagnosis.Next(Diagnosis, facts, DateTimeOffset.UnixEpoch);
        return new(History.Next(cluster, diagnosis, isLinkFaulty), diagnosis);
    }
}
