namespace DemoApp.Features.Room.Experiments;

/// <summary>Where a slide's connections lead, and which options they have.</summary>
internal enum ConnectionKind
{
    /// <summary>One connection to the cluster's own Service, with the library's defaults.</summary>
    Defaults,

    /// <summary>One connection to the cluster's own Service, with <see cref="ClientOptions"/>.</summary>
    ShortTimeout,

    /// <summary>Several connections to the federated Service. Each keeps the endpoint that it got, even a silent one.</summary>
    Kept,

    /// <summary>Those of <see cref="Kept"/> that serve, and one with <see cref="ClientOptions"/> in place of each other one.</summary>
    Reconnecting,
}
