namespace DemoApp.Tester.Wire;

/// <summary>
/// Knows which requests' tokens each key holds, from the writes that Redis has run. Where the wire does not show what became of them, it
/// forgets them, so that no later write is blamed. It is not thread-safe.
/// </summary>
internal sealed class KeyContents
{
    private readonly Dictionary<int, Content> keys = [];

    /// <param name="exchange">Has just ended.</param>
    /// <returns>The exchange, with what each of its writes has found in its key, and erased.</returns>
    public Exchange Apply(Exchange exchange)
    {
        if (exchange is { Activity.Command: "GET" or "GETEX", Succeeded: true, IsEmpty: true })
        {
            // The key is gone without a write, for example because Redis has evicted it.
            keys.Remove(exchange.KeyHash);
        }
        if (exchange is not { WasApplied: true, KeyWrites: not [] })
        {
            return exchange;
        }
        return exchange with { KeyWrites = [.. exchange.KeyWrites.Select(write => Apply(write, exchange))] };
    }

    private KeyWrite Apply(KeyWrite write, Exchange exchange)
    {
        if (!keys.Remove(write.KeyHash, out var old) || old.ExpiresAt <= exchange.EndedAt)
        {
            old = Content.None;
        }
        if (write.Effect is KeyEffect.Rewrite or KeyEffect.Take)
        {
            old = old with { Entries = [] };
        }
        var content = new Content(FindEntries(old, write), FindExpiry(old, write, exchange.SentAt));
        if (content is { Entries: not [] } or { ExpiresAt: not null })
        {
            keys[write.KeyHash] = content;
        }
        return write with { Before = old.Tokens, Erased = [.. old.Tokens.Except(content.Tokens)] };
    }

    private static Entry[] FindEntries(Content old, KeyWrite write)
    {
        if (write.Effect is not (KeyEffect.Add or KeyEffect.Replace or KeyEffect.Expire))
        {
            return [];
        }
        var written = write.ValueTokens.Order().Select(token => new Entry(write.FieldHash, token)).ToList();
        var replaced = old.Entries.Where(entry => Replaces(write, entry)).Except(written);
        return [.. old.Entries.Except(replaced).Union(written)];
    }

    private static TimeSpan? FindExpiry(Content old, KeyWrite write, TimeSpan sentAt)
    {
        if (write.Effect == KeyEffect.Delete || write.TimeToLive == TimeSpan.MaxValue)
        {
            return null;
        }
        return (sentAt + write.TimeToLive) ?? old.ExpiresAt;
    }

    private static bool Replaces(KeyWrite write, Entry entry) =>
        write.Effect == KeyEffect.Replace && (write.FieldHash is null || write.FieldHash == entry.FieldHash);

    private readonly record struct Entry(int? FieldHash, long Token);

    /// <param name="Entries">The oldest comes first.</param>
    /// <param name="ExpiresAt">Null if the key does not expire.</param>
    private sealed record Content(Entry[] Entries, TimeSpan? ExpiresAt)
    {
        public static readonly Content None = new([], null);

        public long[] Tokens => [.. Entries.Select(entry => entry.Token).Distinct()];
    }
}
