namespace DemoApp.Tester.Wire;

/// <summary>Knows under which keys Redis has stored the requests' ids, so that the test can look for them there.</summary>
internal sealed class PlacementLog
{
    private readonly Lock gate = new();
    private readonly Dictionary<DatabaseKey, KeyHistory> keys = [];

    /// <param name="exchange">Has just ended.</param>
    /// <returns>The exchange, with <see cref="KeyWrite.WrittenBack"/> set.</returns>
    public Exchange Apply(Exchange exchange)
    {
        lock (gate)
        {
            if (exchange is { WasApplied: true, Activity.Command: "FLUSHALL" or "FLUSHDB" })
            {
                Flush(exchange);
                return exchange;
            }
            if (exchange is not { WasApplied: true, KeyWrites: not [] })
            {
                return exchange;
            }
            return exchange with { KeyWrites = [.. exchange.KeyWrites.Select(write => Apply(write, exchange))] };
        }
    }

    public List<Placement> Read(TimeSpan now)
    {
        lock (gate)
        {
            return [.. keys.Values.SelectMany(history => history.Read(now))];
        }
    }

    public void Forget(IEnumerable<Placement> placements)
    {
        lock (gate)
        {
            foreach (var placement in placements)
            {
                keys.GetValueOrDefault(placement.Key)?.Forget(placement.Token);
            }
        }
    }

    private KeyWrite Apply(KeyWrite write, Exchange exchange)
    {
        if (write.Source is { } name && keys.TryGetValue(new(exchange.Database, name), out var source))
        {
            write = source.CopyTo(write, exchange.SentAt);
        }
        var key = new DatabaseKey(exchange.Database, write.Name);
        var history = keys.GetValueOrDefault(key) ?? new(key, write.Pattern);
        write = history.Apply(write, exchange);
        if (history.IsBlank)
        {
            keys.Remove(key);
        }
        else
        {
            keys[key] = history;
        }
        return write;
    }

    private void Flush(Exchange flush)
    {
        foreach (var (key, history) in keys.Where(found => flush.Activity.Command is "FLUSHALL" || found.Key.Database == flush.Database))
        {
            history.Apply(new(KeyEffect.Delete, "", key.Name), flush);
        }
    }
}
