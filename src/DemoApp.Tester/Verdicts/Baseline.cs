using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Verdicts;

/// <summary>What the application does while Redis is healthy.</summary>
/// <param name="UrlsWithoutRedis">The URLs whose requests mostly caused no command.</param>
internal sealed record Baseline(IReadOnlyList<Expectation> Expectations, IReadOnlyList<string> UrlsWithoutRedis)
{
    /// <summary>Among more key patterns than this, a rare one may look steady by chance.</summary>
    private const int MaxPatterns = 4;

    /// <summary>Commands that are closer together than this are one burst. A command this soon after a response is the request's.</summary>
    private static readonly TimeSpan Burst = TimeSpan.FromMilliseconds(50);

    /// <summary>How long the application took from its first connection until it did all of this.</summary>
    public TimeSpan StartupTime { get; init; }

    /// <summary>Learns from the time between <paramref name="from"/> and <paramref name="now"/>.</summary>
    /// <param name="exchanges">In the order in which they were sent.</param>
    public static Baseline Learn(IEnumerable<Exchange> exchanges, IEnumerable<RequestSample> requests, TimeSpan from, TimeSpan now)
    {
        var work = exchanges.Where(one => one is { Error: null, Cluster: 0, Activity.Kind: not ActivityKind.Housekeeping }
            && !(one.EndedAt < from)).ToList();
        var urls = requests.Where(request => request.StartedAt >= from && request.IsServed).GroupBy(request => request.Url).ToList();
        var expectations = work.GroupBy(one => one.Activity with { Target = "" })
            .SelectMany(same => same.Key.Kind == ActivityKind.Subscription
                ? LearnSubscriptions(same, from, now) : LearnCommand(same, from, now))
            .Select(one => one with { WrittenOnceBy = urls.Find(url => IsWrittenOnce([.. work.Where(one.Matches)], [.. url]))?.Key });
        var commands = work.FindAll(one => one.Activity.Kind == ActivityKind.Command);
        var withoutRedis = urls.Where(url => 2 * url.Count(request => commands.Exists(one => IsDuring(one, request, Burst))) < url.Count());
        return new(
            [.. expectations.OrderBy(one => one.Kind).ThenBy(one => one.Name, StringComparer.Ordinal)],
            [.. withoutRedis.Select(url => url.Key)]);
    }

    /// <summary>
    /// Returns what to expect of a new process. Names often contain a process's random id, so only their first word counts.
    /// </summary>
    public Baseline ForNewProcess() => this with
    {
        Expectations =
        [
            .. Expectations.GroupBy(one => one.Activity with { Target = string.Concat(one.Activity.Target.TakeWhile(char.IsLetter)) })
                .Select(same => same.First() with
                {
                    Activity = same.Key,
                    IsPrefix = true,
                    Except = [],
                    Count = same.Sum(one => one.Count),
                    Interval = same.Max(one => one.Interval),
                }),
        ],
    };

    /// <summary>A subscription lasts if it was there all along, or if the client renews it so that it is there most of the time.</summary>
    private static IEnumerable<Expectation> LearnSubscriptions(IEnumerable<Exchange> subscriptions, TimeSpan from, TimeSpan now) =>
        from same in subscriptions.Where(one => one.Succeeded).GroupBy(one => one.Activity)
        let lasting = same.Count(one => one.SentAt <= @from && one.EndedAt is null)
        let covered = same.Sum(one => ((one.EndedAt ?? now) - (one.SentAt > @from ? one.SentAt : @from)) / (now - @from))
        where lasting > 0 || (covered > 0.75 && same.Any(one => one.EndedAt is null))
        select new Expectation(same.Key) { Count = Math.Max(lasting, 1) };

    /// <summary>Learns each key pattern that is steady. Keys with data in them are learned together, by their first segment.</summary>
    private static IEnumerable<Expectation> LearnCommand(IGrouping<Activity, Exchange> command, TimeSpan from, TimeSpan now)
    {
        var patterns = command.GroupBy(one => one.Activity).ToList();
        var steady = patterns.SelectMany(same => Expect(new(same.Key), [.. same])).ToList();
        string[] taken = [.. steady.Select(one => one.Activity.Target).Where(target => target != "")];
        var others = command.Where(one => !steady.Exists(expected => expected.Activity == one.Activity)).ToList();
        var stems = others.GroupBy(one => one.Activity.Target[..(one.Activity.Target.IndexOf(':', StringComparison.Ordinal) + 1)]).ToList();
        List<Expectation> found =
        [
            .. steady.Where(one => patterns.Count <= MaxPatterns || MaxPatterns * command.Count(one.Matches) >= command.Count())
                .Select(one => one with { Except = [.. taken.Except([one.Activity.Target])] }),
            .. stems.Where(stem => stem.Key != "" && stems.Count <= MaxPatterns)
                .SelectMany(stem => Expect(new(command.Key with { Target = stem.Key }, IsPrefix: true) { Except = taken }, [.. stem])),
        ];
        var rest = new Expectation(command.Key, IsPrefix: true)
        {
            Except = [.. taken, .. found.Where(one => one.IsPrefix).Select(one => one.Activity.Target)],
        };
        found.AddRange(Expect(rest, others.FindAll(rest.Matches)));
        return found.Count > 0 ? found : Expect(rest with { Except = [] }, [.. command]);

        IEnumerable<Expectation> Expect(Expectation expectation, List<Exchange> same)
        {
            var interval = FindInterval([.. same.Where(one => one.Succeeded).Select(one => one.SentAt)], from, now);
            return interval is not null || same.Exists(one => one is { BlocksFor: not null, EndedAt: null })
                ? [expectation with { Interval = interval ?? default, BlocksFor = same.Max(one => one.BlocksFor) }] : [];
        }
    }

    /// <summary>A command is steady if it was sent in each third of the time, and is not overdue.</summary>
    /// <returns>Its longest pause; null if it is not steady.</returns>
    private static TimeSpan? FindInterval(List<TimeSpan> times, TimeSpan from, TimeSpan now)
    {
        var third = (now - from) / 3;
        var isSpread = Enumerable.Range(0, 3).All(
            i => times.Exists(at => at >= from + (i * third) - Burst && at <= from + ((i + 1) * third) + Burst));
        if (!isSpread || times.Count < 3)
        {
            return null;
        }
        var interval = times.Zip(times.Skip(1), (earlier, later) => later - earlier).Max();
        return now - times[^1] <= (1.5 * interval) + Burst ? interval : null;
    }

    private static bool IsWrittenOnce(List<Exchange> writes, List<RequestSample> requests) =>
        writes.TrueForAll(write => write.IsWrite) && writes.Sum(write => write.Count) <= requests.Count + 2
        && requests.TrueForAll(request => writes.Where(write => IsDuring(write, request, default)).Sum(write => write.Count) == 1);

    private static bool IsDuring(Exchange exchange, RequestSample request, TimeSpan slack) =>
        exchange.SentAt >= request.StartedAt - WireLog.Resolution && exchange.SentAt <= request.EndedAt + slack;
}
