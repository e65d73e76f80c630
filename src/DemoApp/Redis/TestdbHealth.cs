using System.Collections.Immutable;

namespace DemoApp.Redis;

/// <summary>How a database answers.</summary>
internal enum TestdbStatus
{
    /// <summary>It has not been probed yet.</summary>
    Unknown,

    /// <summary>It answers.</summary>
    Serving,

    /// <summary>Nothing listens, the connection is cut, or it answers with errors. A shop shows 500.</summary>
    Refused,

    /// <summary>It accepts connections, but does not answer in time. A shop shows 504.</summary>
    Silent,
}

/// <summary>What was last seen behind one service of a site.</summary>
/// <param name="Since">When <paramref name="Status"/> began.</param>
/// <param name="Latency">Of the last PING that was answered; null while none is.</param>
/// <param name="Detail">One sentence for people; null while serving.</param>
internal sealed record TestdbHealth(
    string Site, TestdbStatus Status, DateTimeOffset Since, TimeSpan? Latency, string? Detail, DateTimeOffset ObservedAt)
{
    public const int RecentPings = 3;

    public string Service { get; init; } = TestdbRoute.Own;

    /// <summary>The latencies of the last <see cref="RecentPings"/> answered PINGs, or of fewer since an unanswered one.</summary>
    public ImmutableArray<TimeSpan> RecentLatencies { get; init; } = [];

    /// <summary>
    /// Something answers there, but nothing a page can use: a wrong password, a memory that is full, no Redis at all. Then
    /// <see cref="Detail"/> ends the sentence "The service …".
    /// </summary>
    public bool Talks { get; init; }

    /// <summary>
    /// What the last probe's TCP connect got, which is Serving if it was accepted. It is null if that is not known, as behind a
    /// port-forward, where DemoApp itself accepts the connection.
    /// </summary>
    internal TestdbStatus? Connect { get; init; }

    /// <summary>Whether the database rejects writes because it has reached its memory limit.</summary>
    public bool IsOutOfMemory { get; init; }

    /// <summary>Whether nothing has replied since DemoApp started. The address may then be wrong.</summary>
    public bool NeverAnswered { get; init; }

    /// <summary>Why the port-forward to the database is broken, or null. The state of the database itself is then unknown.</summary>
    public string? TunnelError { get; init; }

    /// <summary>What to do about an error reply. It is null if the password or TLS is at fault, which depends on the settings.</summary>
    public string? Remedy { get; init; }

    public bool IsDown => Status is TestdbStatus.Refused or TestdbStatus.Silent;
}
