namespace DemoApp.Redis.Probing;

/// <summary>What came of one look at a database. <see cref="Latency"/> is there exactly when it answered.</summary>
internal readonly record struct PingResult(TestdbStatus Status, TimeSpan? Latency, string? Detail)
{
    /// <summary>Made and then cut: what cut the connection may have been the database's way back, so only a fresh PING decides.</summary>
    public bool Cut { get; init; }

    /// <summary>What the TCP connect of a probe without a reply got, which is Serving if it was accepted. Null if unknown.</summary>
    public TestdbStatus? Connect { get; init; }

    /// <inheritdoc cref="TestdbHealth.Talks"/>
    public bool Talks { get; init; }

    /// <inheritdoc cref="TestdbHealth.IsOutOfMemory"/>
    public bool IsOutOfMemory { get; init; }

    /// <summary>The connection leads to a replica. After a failover, a new connection to the same address may reach the primary.</summary>
    public bool NeedsNewConnection { get; init; }

    /// <summary>Whether the password is missing or wrong.</summary>
    public bool RejectsCredentials { get; init; }

    /// <inheritdoc cref="TestdbHealth.Remedy"/>
    public string? Remedy { get; init; }

    public bool IsServing => Status == TestdbStatus.Serving;
}
