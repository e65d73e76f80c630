namespace DemoApp.Features.Reports.Model;

/// <summary>What a line of the timeline means for a cluster, in one word.</summary>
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
