using System.Collections.Immutable;
using System.Globalization;

namespace DemoApp.Redis.Connections;

/// <summary>What an Active-Active database says of its links: how far each peer is behind what it has sent.</summary>
internal sealed record ReplicationFacts(ImmutableArray<PeerFacts> Peers)
{
    public static ReplicationFacts Parse(string info)
    {
        var peers = ImmutableArray.CreateBuilder<PeerFacts>();
        for (var n = 0; DatabaseFacts.Field(info, $"peer{n}") is { } text; n++)
        {
            var pairs = text.Split(',').Select(pair => pair.Split('=', 2)).Where(pair => pair.Length == 2);
            var fields = pairs.ToLookup(pair => pair[0], pair => pair[1]);
            peers.Add(new(
                fields["link"].FirstOrDefault() == "up",
                Number(fields["backlog"]),
                TimeSpan.FromMilliseconds(Number(fields["lag_ms"]))));
        }
        return new(peers.ToImmutable());
    }

    private static long Number(IEnumerable<string> values) =>
        long.TryParse(values.FirstOrDefault(), NumberStyles.Integer, CultureInfo.InvariantCulture, out var number) ? number : 0;
}

/// <param name="Backlog">Effects sent and not acknowledged.</param>
internal sealed record PeerFacts(bool Up, long Backlog, TimeSpan Lag);
