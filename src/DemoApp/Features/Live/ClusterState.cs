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
