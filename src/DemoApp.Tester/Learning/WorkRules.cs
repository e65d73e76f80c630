using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Learning;

/// <summary>The rules for which of the application's work is expected back after a fault.</summary>
/// <param name="from">The start of the watch, which lasts until <paramref name="now"/>.</param>
internal sealed class WorkRules(TimeSpan from, TimeSpan now)
{
    /// <summary>Among more key patterns than this, a rare one may look steady by chance.</summary>
    private const int MaxPatterns = 4;

    /// <summary>A subscription that the client keeps renewing lasts if it is there for this share of the time.</summary>
    private const double MinCoverage = 0.75;

    private static readonly TimeSpan MaxSetupTime = TimeSpan.FromSeconds(1);

    /// <param name="work">What got no error since the application's start, in the order in which it was sent.</param>
    public List<Expectation> Learn(List<Exchange> work)
    {
        var watched = work.FindAll(exchange => exchange.LastedUntil(from));
        var lasting = watched.Where(exchange => exchange.Activity.IsLasting).GroupBy(exchange => exchange.Activity);
        var commands = watched.Where(exchange => !exchange.Activity.IsLasting).GroupBy(exchange => exchange.Activity with { Target = "" });
        return AddPeriodic([.. lasting.SelectMany(LearnLasting), .. commands.SelectMany(LearnSteady)], work);
    }

    /// <summary>Adds the work that is too rare to be steady, and comes at even intervals.</summary>
    public List<Expectation> AddPeriodic(List<Expectation> learned, List<Exchange> work)
    {
        var rare = work.Where(exchange => !exchange.Activity.IsLasting).GroupBy(exchange => exchange.Activity)
            .Where(byActivity => !learned.Exists(expected => expected.IsSameJob(byActivity.First())));
        return [.. learned.Concat(rare.SelectMany(LearnPeriodic)).Where(expected => !IsConnectionSetup(expected, work))];
    }

    /// <summary>
    /// What a pool sends once on each new connection looks steady while the pool grows. A job that connects each time does not count,
    /// because it never uses a connection again.
    /// </summary>
    private static bool IsConnectionSetup(Expectation expected, List<Exchange> work)
    {
        if (expected is not { Kind: ActivityKind.Command, Queues: [] } || work.FindLast(expected.Matches) is not { } latest)
        {
            return false;
        }
        var connections = work.ToLookup(exchange => exchange.Connection);
        var uses = work.Where(expected.Matches).GroupBy(exchange => exchange.Connection).ToList();
        return AreClose(connections[latest.Connection].First(), latest)
            && uses.TrueForAll(use => AreClose(use.First(), use.Last()))
            && uses.Exists(use => !AreClose(use.Last(), connections[use.Key].Last()));

        static bool AreClose(Exchange earlier, Exchange later) => later.SentAt - earlier.SentAt < MaxSetupTime;
    }

    /// <summary>A subscription or tracking lasts if it was there all along, or is there now and was for most of the time.</summary>
    private IEnumerable<Expectation> LearnLasting(IGrouping<Activity, Exchange> states)
    {
        var allAlong = states.Count(state => state.SentAt <= from && state.IsOpen);
        var coverage = states.Sum(state => ((state.EndedAt ?? now) - new[] { state.SentAt, from }.Max()) / (now - from));
        if (allAlong > 0 || (coverage > MinCoverage && states.Any(state => state.IsOpen)))
        {
            // A pool switches tracking on for each connection, and may have fewer of them later.
            yield return new(states.Key) { Count = states.Key.Kind == ActivityKind.Tracking ? 1 : Math.Max(allAlong, 1) };
        }
    }

    /// <summary>Learns one command by its key patterns, then by the first segment of its other keys, then with any other key.</summary>
    private List<Expectation> LearnSteady(IGrouping<Activity, Exchange> command)
    {
        var patterns = command.GroupBy(exchange => exchange.Activity).ToList();
        var steady = patterns.SelectMany(byPattern => IfSteady(new(byPattern.Key), byPattern)).ToList();
        string[] taken = [.. steady.Select(expected => expected.Activity.Target).Where(target => target != "")];
        var learned = steady
            .Where(expected => patterns.Count <= MaxPatterns || MaxPatterns * command.Count(expected.Matches) >= command.Count())
            .Select(expected => expected with { Except = [.. taken.Except([expected.Activity.Target])] })
            .ToList();

        var others = command.Where(exchange => !steady.Exists(expected => expected.Activity == exchange.Activity)).ToList();
        var segments = others.GroupBy(exchange => GetFirstSegment(exchange.Activity.Target)).ToList();
        foreach (var bySegment in segments.Where(bySegment => bySegment.Key != "" && segments.Count <= MaxPatterns))
        {
            learned.AddRange(IfSteady(new(command.Key with { Target = bySegment.Key }, IsPrefix: true) { Except = taken }, bySegment));
        }

        var anyKey = new Expectation(command.Key, IsPrefix: true);
        var prefixes = learned.Where(expected => expected.IsPrefix).Select(expected => expected.Activity.Target);
        var anyOtherKey = anyKey with { Except = [.. taken, .. prefixes] };
        learned.AddRange(IfSteady(anyOtherKey, others.FindAll(anyOtherKey.Matches)));
        return learned.Count > 0 ? learned : [.. IfSteady(anyKey, command)];
    }

    /// <summary>A read that is blocking right now counts as steady.</summary>
    private IEnumerable<Expectation> IfSteady(Expectation candidate, IEnumerable<Exchange> exchanges)
    {
        var interval = new Rhythm(exchanges.Where(exchange => exchange.Succeeded)).FindSteadyInterval(from, now);
        if (interval is not null || exchanges.Any(exchange => exchange is { BlocksFor: not null, IsOpen: true }))
        {
            yield return Describe(candidate, exchanges, interval ?? TimeSpan.Zero);
        }
    }

    private IEnumerable<Expectation> LearnPeriodic(IGrouping<Activity, Exchange> exchanges)
    {
        if (new Rhythm(exchanges).FindPeriod(now) is { } period)
        {
            yield return Describe(new(exchanges.Key), exchanges, period);
        }
    }

    private static Expectation Describe(Expectation expectation, IEnumerable<Exchange> exchanges, TimeSpan interval) => expectation with
    {
        Interval = expectation.Kind == ActivityKind.BlockingRead ? TimeSpan.Zero : interval,
        BlocksFor = exchanges.Max(exchange => exchange.BlocksFor),
        Queues = [.. exchanges.SelectMany(exchange => exchange.Queues).Distinct()],
    };

    private static string GetFirstSegment(string key) => key[..(key.IndexOf(':', StringComparison.Ordinal) + 1)];
}
