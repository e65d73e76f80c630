using DemoApp.Redis.Connections;

namespace DemoApp.Redis.Probing;

/// <summary>How far the others are behind one site's own database, as that says itself.</summary>
/// <param name="Lag">Of the peer that is furthest behind; null: not known.</param>
/// <param name="Backlog">Effects not acknowledged yet, of all peers together; null: not known.</param>
/// <param name="StuckSince">Since when a link has been seen down with effects waiting for it; null: none is.</param>
internal sealed record ReplicationSight(string Site, TimeSpan? Lag, long? Backlog, DateTimeOffset? StuckSince = null)
{
    /// <summary>When it last answered, it had taken in what a peer had not: while it is down, nobody else has that.</summary>
    public bool HasUnsent { get; init; }

    public static ReplicationSight Unknown(string site) => new(site, null, null);

    /// <summary>It does not answer now.</summary>
    public ReplicationSight Gone() => Unknown(Site) with { HasUnsent = HasUnsent };

    /// <summary>
    /// A link that is down tells the last lag that was measured on it. What waits for it is late by as long as it has been seen waiting, at
    /// the least.
    /// </summary>
    public ReplicationSight Then(ReplicationFacts facts, DateTimeOffset now)
    {
        if (facts.Peers.IsEmpty)
        {
            return Unknown(Site);
        }
        var stuck = facts.Peers.Any(peer => peer is { Up: false, Backlog: > 0 }) ? StuckSince ?? now : (DateTimeOffset?)null;
        var told = facts.Peers.Max(peer => peer.Lag);
        return new(Site, stuck is { } since && now - since > told ? now - since : told, facts.Peers.Sum(peer => peer.Backlog), stuck)
        {
            HasUnsent = facts.Peers.Any(peer => peer.Backlog > 0),
        };
    }
}
