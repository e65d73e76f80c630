namespace DemoApp.Tester.Learning;

/// <summary>How a write carried the <c>{id}</c> of every healthy request to one URL.</summary>
/// <param name="Count">How many such writes had each id. It is 1 if their number varied.</param>
/// <param name="IsSurelyOwn">Whether the request itself makes the write, so that its loss is a failure and no doubt.</param>
/// <param name="FollowsJob">Whether it came only after a worker had taken the id, so that it waits for a backlog.</param>
internal sealed record TokenTrail(int Count, bool IsSurelyOwn, bool FollowsJob)
{
    /// <summary>Fewer ids may be a coincidence.</summary>
    private const int MinTokens = 3;

    /// <summary>The patterns of the keys under which the write stored each id. It has none if it publishes or removes.</summary>
    public IReadOnlyList<string> Keys { get; init; } = [];

    /// <summary>Returns null if the write lacks an id that has had as much time to arrive as the slowest one took.</summary>
    /// <param name="traces">Those of the URL's successful requests, in their order.</param>
    /// <param name="from">The start of the watch. Before it, the write may not have begun yet.</param>
    /// <param name="until">The end of the last request.</param>
    public static TokenTrail? Learn(Expectation write, List<RequestTrace> traces, TimeSpan from, TimeSpan until)
    {
        var writes = traces.ToDictionary(trace => trace, trace => trace.FindWithToken(write));
        var arrived = traces.FindAll(trace => writes[trace] is not []);
        if (arrived.Count < MinTokens)
        {
            return null;
        }

        // A job that still waits or runs has not made all of its writes.
        var taken = arrived.FindAll(trace => trace.TakenAt is not null);
        var complete = (taken.Count >= MinTokens ? taken : arrived)[..^1];
        var followsJob = complete.TrueForAll(trace => trace.MayBeWorkers(writes[trace][^1]) && writes[trace][^1].SentAt >= trace.TakenAt);

        var delay = arrived.Max(trace => writes[trace][0].SentAt - GetStart(trace));
        var watched = traces.SkipWhile(trace => trace.Request.StartedAt < from && writes[trace] is []);
        if (watched.Any(trace => writes[trace] is [] && GetStart(trace) + delay <= until))
        {
            return null;
        }
        var count = complete.Select(trace => writes[trace].Count).Distinct().ToList() is [var usual] ? usual : 1;
        return new(count, arrived.Exists(trace => trace.IsSurelyOwn(writes[trace][0])), followsJob)
        {
            Keys = [.. complete.Select(FindKeys).Aggregate((common, keys) => common.Intersect(keys)).Distinct()],
        };

        IEnumerable<string> FindKeys(RequestTrace trace) => writes[trace].SelectMany(exchange => exchange.KeyWrites)
            .Where(key => key.Stored.Contains(trace.Request.Number)).Select(key => key.Pattern);

        TimeSpan? GetStart(RequestTrace trace) => followsJob ? trace.TakenAt : trace.Request.EndedAt;
    }
}
