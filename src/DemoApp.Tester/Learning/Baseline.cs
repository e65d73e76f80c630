using DemoApp.Tester.Requests;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Learning;

/// <summary>What the application does while Redis is healthy.</summary>
internal sealed record Baseline(IReadOnlyList<Expectation> Expectations, IReadOnlyList<UrlBaseline> Urls)
{
    /// <summary>How long the application took from its first connection until it did all of this.</summary>
    public TimeSpan StartupTime { get; init; }

    /// <summary>For each command, the most writes that carried one request's <c>{id}</c>.</summary>
    public IReadOnlyDictionary<string, int> WritesPerToken { get; init; } = new Dictionary<string, int>();

    public Ledger Ledger { get; init; } = Ledger.Empty;

    public Retention Retention { get; init; } = Retention.None;

    /// <summary>The requests that were sent alone. Their jobs may still wait when a fault begins.</summary>
    public IReadOnlyList<RequestSample> ProbeRequests { get; init; } = [];

    /// <summary>The patterns of the keys that the requests may have written.</summary>
    public IReadOnlyList<string> WrittenKeys { get; init; } = [];

    /// <summary>The work since the application's start that no expectation stands for.</summary>
    public IReadOnlyList<Exchange> Unlearned { get; init; } = [];

    /// <summary>Work that looks like a worker's, and was too rare or too late to be learned. No scenario passes beside it.</summary>
    public IReadOnlyList<Activity> PossibleWorkers { get; init; } = [];

    public IReadOnlyList<DeclaredWorker> DeclaredWorkers { get; init; } = [];

    /// <summary>One push for each list or stream that the application fills, and that nothing reads.</summary>
    public IReadOnlyList<Exchange> UnreadPushes { get; init; } = [];

    /// <summary>Whether it sends commands to the Sentinels' replica, which is node 1 until the first failover.</summary>
    public bool ReadsFromReplica { get; init; }

    /// <inheritdoc cref="UrlBaseline.Latency"/>
    public TimeSpan Latency => Urls.Select(url => url.Latency).DefaultIfEmpty().Max();

    public IEnumerable<Expectation> Workers => Expectations.Where(expected => expected.IsWorker);

    /// <summary>Learns what was steady between <paramref name="from"/> and <paramref name="now"/>, and rare work of any time.</summary>
    /// <param name="exchanges">All since the application's start, in the order in which they were sent.</param>
    public static Baseline Learn(IReadOnlyList<Exchange> exchanges, IEnumerable<RequestSample> requests, TimeSpan from, TimeSpan now)
    {
        var applied = exchanges.Where(exchange => exchange is { WasApplied: true, Cluster: 0 }).ToList();
        var watched = applied.FindAll(exchange => exchange.LastedUntil(from));
        var byUrl = requests.Where(request => request.StartedAt >= from).GroupBy(request => request.Url)
            .Where(ofUrl => ofUrl.Any(request => request.Succeeded)).ToList();
        var expectations = new WorkRules(from, now).Learn(applied.FindAll(exchange => exchange.IsWork))
            .ConvertAll(expected => expected with { IsPrompted = MayServeRequests(expected) && KeepsUpWithAUrl(expected) });
        var urls = byUrl.ConvertAll(ofUrl => UrlBaseline.Learn([.. ofUrl], watched));
        if (urls.Exists(url => url.OnlyPings))
        {
            expectations.Add(new(new(ActivityKind.Housekeeping, "PING", "")));
        }

        var prompted = expectations.FindAll(expected => expected.IsPrompted);
        var writes = watched.Where(exchange => exchange.IsWrite && prompted.Exists(expected => expected.Matches(exchange)));
        return new(expectations, urls)
        {
            ReadsFromReplica = applied.Exists(exchange => exchange is { Node: 1, Activity.Kind: ActivityKind.Command }),
            WrittenKeys = [.. writes.Select(write => write.Activity.Target).Distinct()],
            WritesPerToken = CountTokenWrites(applied).GroupBy(count => count.Key.Command, count => count.Value)
                .ToDictionary(byCommand => byCommand.Key, byCommand => byCommand.Max()),
        };

        static bool MayServeRequests(Expectation expected) => expected.Activity is { Kind: ActivityKind.Command, Worker: 0 };

        // The rate tells more than the timing, because a busy machine separates a command from the request that caused it.
        bool KeepsUpWithAUrl(Expectation expected) =>
            byUrl.Exists(ofUrl => 2 * watched.Where(expected.Matches).Sum(exchange => exchange.Count) >= ofUrl.Count());
    }

    /// <summary>A write that answers nil or 0, such as a lock's failed attempt, adds nothing to an earlier one.</summary>
    public static IEnumerable<KeyValuePair<(long Token, string Command), int>> CountTokenWrites(IEnumerable<Exchange> exchanges) =>
        exchanges.Where(exchange => exchange is { WasApplied: true, IsEmpty: false })
            .SelectMany(write => write.Tokens.Except(write.KeyWrites.SelectMany(key => key.WrittenBack))
                .Select(token => (Token: token, write.Activity.Command)))
            .CountBy(write => write);

    public bool IsAccepted(RequestSample request) => Urls.Any(url => url.Url == request.Url && url.IsAccepted(request));

    public bool IsPrompted(Exchange exchange) => Expectations.Any(expected => expected.IsPrompted && expected.Matches(exchange));

    /// <summary>Whether no request can have caused it.</summary>
    /// <param name="quietFrom">When the pause in the requests took effect; null if there is none.</param>
    public bool IsOwn(Exchange exchange, TimeSpan? quietFrom) => exchange.SentAt >= quietFrom || !IsPrompted(exchange);

    public IEnumerable<Exchange> FindUnlearned(IEnumerable<Exchange> exchanges) => exchanges.Where(exchange =>
        exchange is { IsWork: true, Cluster: 0 } && !Refusals.IsRefused(exchange)
        && !Expectations.Any(expected => expected.IsSameJob(exchange)));

    /// <summary>Notes the fetches that no worker explains. Beside a worker, only those from a queue that the requests fill count.</summary>
    public Baseline WithPossibleWorkers(IEnumerable<Exchange> exchanges) => With(exchanges
        .Where(exchange => exchange is { IsFetch: true, WasApplied: true } && !Workers.Any(worker => worker.IsSameJob(exchange)))
        .Where(fetch => !Workers.Any(worker => !fetch.IsFromWorker || worker.AcceptsSender(fetch.Activity.Worker))
            || fetch.Queues.Any(WrittenKeys.Contains)));

    /// <summary>Notes the rare reads of what the requests write, because a worker may also poll without popping.</summary>
    public Baseline WithPossibleReaders(IReadOnlyList<RequestSample> requests) => Workers.Any() ? this : With(Unlearned
        .Where(exchange => exchange is { IsWrite: false, Activity.IsLasting: false } && WrittenKeys.Contains(exchange.Activity.Target))
        .GroupBy(read => read.Activity).Where(reads => !FollowsRequests([.. reads], requests)).SelectMany(reads => reads)
        .Where(read => !requests.Any(request => request.StartedAt <= read.SentAt && request.LastedUntil(read.SentAt)))
        // Applications often read a key once while they start, but not a range of a list, a sorted set or a stream.
        .Where(read => read.SentAt > requests[0].StartedAt || read.Activity.Command.Contains("RANGE", StringComparison.Ordinal)));

    /// <summary>
    /// Returns what to expect of a new process. Names often contain a process's random id, so only their first word counts.
    /// </summary>
    /// <param name="exchanges">What the new process has sent. An expectation that one of these matches stays as it is.</param>
    public Baseline ForNewProcess(IReadOnlyList<Exchange> exchanges)
    {
        var isKept = Expectations.ToLookup(expected => exchanges.Any(expected.Matches));
        var renamed = isKept[false].GroupBy(Loosen)
            .ToDictionary(byWord => byWord.Key, byWord => byWord.First() with
            {
                Activity = byWord.Key,
                IsPrefix = true,
                Except = [],
                // Before the new process has sent anything, nothing shows that the name has changed.
                LearnedName = exchanges is [] && byWord.Count() == 1 ? byWord.First().Name : null,
                Count = byWord.Sum(expected => expected.Count),
                Readers = Readers.Join([.. byWord.Select(expected => expected.Readers)]),
                Interval = byWord.Max(expected => expected.Interval),
                UsualInterval = byWord.Max(expected => expected.UsualInterval),
                IsPrompted = byWord.Any(expected => expected.IsPrompted),
            });
        return this with
        {
            Expectations = [.. isKept[true], .. renamed.Values],
            Ledger = Ledger.Replace(Rename),
        };

        Expectation Rename(Expectation write)
        {
            if (isKept[false].Contains(write))
            {
                return renamed[Loosen(write)];
            }
            // Among many key patterns, a write that every request makes may still be no expectation of its own.
            var isOwed = Ledger.Entries.Any(entry => entry.Write == write && entry.IsFollowed);
            return isOwed && exchanges is not [] && !exchanges.Any(write.Matches) ? new(Loosen(write), IsPrefix: true) : write;
        }

        static Activity Loosen(Expectation expected) => expected.Activity with { Target = GetFirstWord(expected.Activity.Target) };
    }

    private Baseline With(IEnumerable<Exchange> possibleWorkers) =>
        this with { PossibleWorkers = [.. PossibleWorkers.Union(possibleWorkers.Select(exchange => exchange.Activity))] };

    /// <summary>Whether the reads keep up with a URL, and end with the requests, as those of a task after each response do.</summary>
    private static bool FollowsRequests(List<Exchange> reads, IReadOnlyList<RequestSample> requests) =>
        requests.CountBy(request => request.Url).Any(ofUrl => 2 * reads.Count >= ofUrl.Value)
        && reads[^1].SentAt <= requests.Max(request => request.EndedAt) + RequestPause.Aftermath;

    private static string GetFirstWord(string name) => string.Concat(name.TakeWhile(char.IsLetter));
}
