using DemoApp.Tester.Learning;
using DemoApp.Tester.Wire;
using static DemoApp.Tester.Wording;

namespace DemoApp.Tester.Verdicts;

/// <summary>Applies all rules to what was seen in one scenario, and words the result.</summary>
internal sealed class Judge
{
    /// <summary>A longer list would be hard to read. The HTML report has all.</summary>
    private const int MaxNamed = 3;

    /// <summary>The watch outlasts a limit by this much, so that a near miss is reported with its time.</summary>
    private static readonly TimeSpan WatchMargin = Expectation.MinStreak + TimeSpan.FromSeconds(2);

    private readonly Observation seen;
    private readonly WaitRules waits;
    private readonly Dictionary<UrlBaseline, StatusRules> statuses;
    private readonly List<Recovery> recoveries;

    public Judge(Observation seen)
    {
        this.seen = seen;
        waits = new(seen);
        statuses = seen.Baseline.Urls.ToDictionary(url => url, url => new StatusRules(seen, url));
        var returns = new ReturnRules(seen.Exchanges, seen.BeganAt, seen.ReturnedAt, seen.Now);
        recoveries =
        [
            .. seen.Baseline.Urls.Select(url => new Recovery(url, null, statuses[url].FindReturn() - seen.ReturnedAt, seen.BackWithin)),
            .. seen.Baseline.Expectations.Select(expected =>
                new Recovery(null, expected, returns.Find(expected) - seen.ReturnedAt, seen.BackWithin + expected.Allowance)),
        ];
        BackAfter = recoveries.TrueForAll(recovery => recovery.After is not null) ? recoveries.Max(recovery => recovery.After) : null;
    }

    /// <summary>The time from the database's return until everything worked again; null if something does not.</summary>
    public TimeSpan? BackAfter { get; }

    /// <summary>Whether watching for longer would not change the verdict.</summary>
    public bool IsComplete
    {
        get
        {
            if (seen.ExitCode is not null || seen.Now - seen.ReturnedAt >= MaxWatch)
            {
                return true;
            }
            return BackAfter is { } after
                && !seen.Requests.Any(request => seen.IsUndecided(request) && request.StartedAt < seen.ReturnedAt + after)
                && Writes.All(writes => writes.FindLost() is null);
        }
    }

    private TimeSpan MaxWatch => WatchMargin + recoveries
        .Select(recovery => recovery.Limit + (recovery.Expectation?.ConfirmationTime ?? TimeSpan.Zero)).Append(seen.Options.MaxWait).Max();

    private IEnumerable<WriteRules> Writes => seen.Baseline.Urls.Select(url =>
        new WriteRules(seen, url, seen.ReturnedAt + new[] { BackAfter + Expectation.MinStreak, seen.BackWithin }.Min()!.Value));

    private bool IsRateLimited => statuses.Values.Any(status => status.IsRateLimited);

    public ScenarioResult Decide()
    {
        var back = BackAfter is { } after && seen.ExitCode is null
            ? $"back after {Format(after)}" : $"not back after {Format(seen.Now - seen.ReturnedAt)}";
        var costs = Writes.Select(writes => writes.FindLost()).Concat(statuses.Values.Select(status => status.FindUnserved()));
        return new(seen.Scenario, seen)
        {
            Summary = $"longest wait {waits.Describe()}, {back}",
            Recoveries = recoveries,
            Failures = [.. JoinByAdvice([.. FindFailures()]), .. costs.OfType<string>()],
            Gaps = [.. StatusRules.FindUrlsWithoutRedis(seen.Baseline), .. DescribeRateLimits()],
            Remarks = [.. statuses.Values.Select(status => status.Describe()), .. Writes.SelectMany(writes => writes.FindRemarks())],
        };
    }

    /// <summary>Problems with the same advice share a line, so that it is given once.</summary>
    private static IEnumerable<string> JoinByAdvice(List<(string Problem, string? Advice)> failures) => failures
        .GroupBy(failure => failure.Advice ?? failure.Problem)
        .Select(line => string.Join(' ', [.. line.Select(failure => failure.Problem), line.First().Advice]).TrimEnd());

    private IEnumerable<string> DescribeRateLimits() => statuses.Where(url => url.Value.IsRateLimited).Select(url =>
        $"{url.Key.Url} answers 429, so the test cannot tell whether it is back. Its rate limit must allow five requests a second.");

    private IEnumerable<(string Problem, string? Advice)> FindFailures()
    {
        var advice = new Advice(seen);
        if (seen.ExitCode is { } code)
        {
            yield return ($"The application exited with code {code}.", advice.ForExit());
            yield break;
        }
        if (waits.IsTooLong)
        {
            yield return ($"{NameLongestWait()} took longer than {Format(seen.Options.MaxWait)}.", advice.ForLongWait());
        }

        // A rate limit also stops the commands that the requests would cause.
        var late = recoveries.FindAll(recovery => recovery.IsLate && (!IsRateLimited || recovery.Expectation?.Activity.IsLasting is true));
        foreach (var recovery in late.Where(recovery => recovery.Url is not null))
        {
            var who = statuses.Count > 1 ? recovery.Url!.Url : "It";
            var change = statuses[recovery.Url!].DescribeChange();
            yield return ($"{who} did not serve again within {Format(recovery.Limit)}{change}.", advice.ForLateReturn(recovery));
        }
        foreach (var alike in late.Where(recovery => recovery.Expectation is not null)
            .GroupBy(recovery => (Verb: GetVerb(recovery.Expectation!.Kind), Outcome: DescribeOutcome(recovery, recovery.Expectation))))
        {
            var names = Join([.. alike.Select(recovery => recovery.Expectation!.Name)], MaxNamed);
            yield return ($"It {alike.Key.Verb} {names} before the fault, and {alike.Key.Outcome}.", advice.ForLateReturn(alike.First()));
        }
    }

    private string NameLongestWait() => waits.LongestRequest switch
    {
        null => "A command",
        { Url: var url } when statuses.Count > 1 => $"A request to {url}",
        _ => "A request",
    };

    private static string GetVerb(ActivityKind kind) => kind switch
    {
        ActivityKind.Subscription => "subscribed to",
        ActivityKind.Tracking => "had switched on",
        ActivityKind.BlockingRead => "waited in",
        _ => "steadily sent",
    };

    private string DescribeOutcome(Recovery late, Expectation expected)
    {
        if (late.After is null && seen.FindError(expected) is { } failed)
        {
            return $"now gets {failed.ErrorCode}";
        }
        var first = seen.Exchanges.FirstOrDefault(
            exchange => expected.Matches(exchange) && exchange.Succeeded && exchange.LastedUntil(seen.ReturnedAt));
        return (late.After ?? first?.RepliedAt - seen.ReturnedAt) switch
        {
            null => "never again",
            { } after when after > late.Limit => $"again only after {Format(after)}",
            _ when expected.Kind == ActivityKind.Subscription => "on fewer connections after it",
            _ => "only briefly after it",
        };
    }
}
