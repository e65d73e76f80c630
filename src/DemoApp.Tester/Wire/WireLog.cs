namespace DemoApp.Tester.Wire;

/// <summary>Why a connection ended before its first command.</summary>
internal enum TlsProblem
{
    UnexpectedHandshake,
    MissingHandshake,
    FailedHandshake,
}

/// <summary>Stores the exchanges of all connections, and is the test's monotonic clock.</summary>
internal sealed class WireLog(TimeProvider time)
{
    /// <summary>A connection's equal exchanges within this time are stored as one, because the log is never pruned.</summary>
    public static readonly TimeSpan Resolution = TimeSpan.FromMilliseconds(10);

    private readonly long startedAt = time.GetTimestamp();
    private readonly Lock gate = new();
    private readonly Dictionary<long, Exchange> open = [];
    private readonly List<Exchange> ended = [];
    private readonly Dictionary<(Activity, int Connection, string? Error, bool IsEmpty), int> latest = [];
    private long lastId;
    private int lastConnection;

    public TimeSpan Now => time.GetElapsedTime(startedAt);

    public PlacementLog Placements { get; } = new();

    /// <summary>The first name that a client reported with CLIENT SETINFO.</summary>
    public string? Library { get; set; }

    /// <summary>The last name that a client asked a Sentinel for.</summary>
    public string? RequestedMaster { get; set; }

    /// <summary>The values of <c>--ignore</c>. Those commands are stored as housekeeping, so that no rule expects them.</summary>
    public IReadOnlyList<string> Ignored { get; init; } = [];

    /// <summary>The first one of the test.</summary>
    public (TlsProblem Kind, TimeSpan At)? TlsProblem { get; set; }

    public int NextConnection() => Interlocked.Increment(ref lastConnection);

    /// <returns>The id for <see cref="End"/>.</returns>
    public long Begin(Exchange exchange)
    {
        if (Ignored.Any(exchange.Activity.HasName))
        {
            var housekeeping = exchange.Activity with { Kind = ActivityKind.Housekeeping };
            exchange = exchange with { Activity = housekeeping, Queues = [], BlocksFor = null };
        }
        lock (gate)
        {
            open.Add(++lastId, exchange);
            return lastId;
        }
    }

    /// <param name="outcome">Gets the exchange with its end set, and adds the outcome. It returns null to remove the exchange.</param>
    public void End(long id, Func<Exchange, Exchange?> outcome)
    {
        lock (gate)
        {
            if (!open.Remove(id, out var begun) || outcome(begun with { EndedAt = Now }) is not { } exchange)
            {
                return;
            }
            exchange = Placements.Apply(exchange);
            if (exchange is { RepliedAt: not null, Activity.IsLasting: false, Tokens: [], Taken: [] })
            {
                var key = (exchange.Activity, exchange.Connection, exchange.Error, exchange.IsEmpty);
                if (latest.TryGetValue(key, out var index) && exchange.EndedAt - ended[index].SentAt < Resolution)
                {
                    ended[index] = ended[index] with { Count = ended[index].Count + 1 };
                    return;
                }
                latest[key] = ended.Count;
            }
            ended.Add(exchange);
        }
    }

    /// <summary>Returns the exchanges that had not ended by then, in the order in which they were sent.</summary>
    public IReadOnlyList<Exchange> Read(TimeSpan since)
    {
        Exchange[] found;
        lock (gate)
        {
            var first = ended.FindLastIndex(exchange => exchange.EndedAt < since) + 1;
            found = [.. ended.Skip(first), .. open.Values];
        }
        return [.. found.OrderBy(exchange => exchange.SentAt)];
    }
}
