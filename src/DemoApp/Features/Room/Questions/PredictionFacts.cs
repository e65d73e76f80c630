using DemoApp.Features.Diagnosis;
using DemoApp.Redis;

namespace DemoApp.Features.Room.Questions;

/// <summary>One observation of the cluster that the questions are about.</summary>
/// <param name="Probe">The last probe of its database.</param>
internal sealed record PredictionFacts(DateTimeOffset At, ClusterDiagnosis Cluster, TestdbHealth Probe)
{
    /// <summary>Whether somebody has begun a repair or a reset in this outage.</summary>
    public bool HasRemedy { get; init; }

    /// <summary>Whether the database is down, and a failover would use a federated Service whose endpoints Kubernetes lists.</summary>
    public bool WillFederate { get; init; }

    public bool HasFederatedPeer { get; init; }

    /// <summary>Whether the federated Service also has the broken database, or else that has no ready endpoint to add.</summary>
    public bool HasFederatedBoth { get; init; }

    /// <summary>What the probes got from each ready endpoint of the federated Service.</summary>
    public ImmutableArray<TestdbStatus> Endpoints { get; init; } = [];
}
