using DemoApp.Kubernetes;
using DemoApp.Redis;

namespace DemoApp.Features.Live;

/// <summary>A cluster in one word, for the light beside its name.</summary>
internal enum ClusterState
{
    /// <summary>Too little was observed.</summary>
    Unknown,

    /// <summary>Its database answers.</summary>
    Serving,

    /// <summary>The operator is rebuilding it.</summary>
    Recovering,

    /// <summary>Its database refuses connections.</summary>
    Down,

    /// <summary>Its database accepts connections, but does not answer.</summary>
    Silent,
}

internal static class ClusterStates
{
    /// <summary>A rec that is on its way back counts before the database; else what testdb does decides.</summary>
    public static ClusterState Of(ClusterSnapshot cluster, TestdbStatus testdb) => (cluster, testdb) switch
    {
        ({ Connected: true, Rec.IsStartingPods: true }, _) => ClusterState.Recovering,
        (_, TestdbStatus.Serving) => ClusterState.Serving,
        (_, TestdbStatus.Refused) => ClusterState.Down,
        (_, TestdbStatus.Silent) => ClusterState.Silent,
        _ => ClusterState.Unknown,
    };
}
