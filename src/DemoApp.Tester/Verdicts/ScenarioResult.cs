using System.Globalization;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Verdicts;

internal enum Verdict
{
    Passed,
    Failed,

    /// <summary>Nothing failed, but the scenario has not shown that the application survives it.</summary>
    NotJudged,
}

/// <summary>The verdict on one scenario.</summary>
/// <param name="Seen">Null if the scenario was not played.</param>
internal sealed record ScenarioResult(Scenario Scenario, Observation? Seen)
{
    /// <summary>A longer list would be hard to read. The HTML report has all.</summary>
    private const int MaxNamed = 3;

    /// <summary>Each limit that the application missed, with advice.</summary>
    public IReadOnlyList<string> Failures { get; init; } = [];

    /// <summary>The evidence that is missing, with how to provide it.</summary>
    public IReadOnlyList<string> Gaps { get; init; } = [];

    /// <summary>Lines that explain the result and do not change it.</summary>
    public IReadOnlyList<string> Remarks { get; init; } = [];

    public Verdict Verdict => Failures.Count > 0 ? Verdict.Failed : Gaps.Count > 0 ? Verdict.NotJudged : Verdict.Passed;

    public TimeSpan Duration => Seen?.Now - Seen?.BeganAt ?? default;

    /// <summary>What was measured, in one line.</summary>
    public string Summary => Seen is null ? "not played" : $"longest wait {DescribeWait(Seen)}, "
        + (Seen is { BackAfter: { } after, ExitCode: null } ? $"back after {Format(after)}"
            : $"not back after {Format(Seen.Now - Seen.ReturnedAt)}");

    public static ScenarioResult Judge(Observation seen) => new(seen.Scenario, seen)
    {
        Failures =
        [
            .. FindFailures(seen).GroupBy(failure => failure.Advice, failure => failure.Problem)
                .Select(problems => string.Join(' ', [.. problems, problems.Key]).TrimEnd()),
        ],
        Gaps = DescribeGaps(seen.Baseline),
        Remarks = [.. seen.Baseline.Expectations.Select(write => DescribeExtraWrites(seen, write)).OfType<string>()],
    };

    public static string[] DescribeGaps(Baseline baseline) =>
    [
        .. baseline.UrlsWithoutRedis.Select(url => $"{url} is served without Redis. Use a URL that needs Redis for each request; "
            + "{n} in --url or --data is a counter that defeats a cache. A worker needs no --url."),
    ];

    public static string Format(TimeSpan duration) => string.Create(CultureInfo.InvariantCulture, $"{duration.TotalSeconds:0.0} s");

    private static string DescribeWait(Observation seen) => seen.LongestWait is not { } wait ? "unknown"
        : Format(wait) + (seen.LongestRequest is { EndedAt: null } && wait > seen.Options.MaxWait ? "+" : "");

    private static IEnumerable<(string Problem, string? Advice)> FindFailures(Observation seen)
    {
        var advice = new Advice(seen);
        if (seen.ExitCode is { } code)
        {
            yield return ($"The application exited with code {code}.", advice.ForExit());
            yield break;
        }
        if (seen.WaitedTooLong)
        {
            var what = seen.LongestRequest is not { } request ? "A command"
                : seen.Options.Requests.Urls.Count > 1 ? $"A request to {request.Url}" : "A request";
            yield return ($"{what} took longer than {Format(seen.Options.MaxWait)}.", advice.ForLongWait());
        }
        foreach (var late in seen.Recoveries.Where(one => one is { IsLate: true, Url: not null }))
        {
            var who = seen.Options.Requests.Urls.Count > 1 ? late.Url : "It";
            yield return ($"{who} did not serve again within {Format(late.Limit)}.", advice.ForLateReturn(null));
        }
        foreach (var same in seen.Recoveries.Where(one => one is { IsLate: true, Expectation: not null })
            .GroupBy(one => (one.Expectation!.Kind, Outcome: DescribeOutcome(seen, one, one.Expectation)), one => one.Expectation!))
        {
            var names = string.Join(", ", same.Take(MaxNamed).Select(one => one.Name))
                + (same.Count() > MaxNamed ? $" and {same.Count() - MaxNamed} more" : "");
            var before = same.Key.Kind switch
            {
                ActivityKind.Subscription => $"subscribed to {names}",
                ActivityKind.BlockingRead => $"waited in {names}",
                _ => $"steadily sent {names}",
            };
            yield return ($"It {before} before the fault, and {same.Key.Outcome}.", advice.ForLateReturn(same.First()));
        }
    }

    private static string DescribeOutcome(Observation seen, Recovery late, Expectation expected)
    {
        var first = seen.Exchanges.FirstOrDefault(one => expected.Matches(one) && one.Succeeded && !(one.EndedAt < seen.ReturnedAt));
        return late.After is null && Advice.FindError(seen, expected) is { } failed ? $"now gets {failed.ErrorCode}"
            : (late.After ?? first?.RepliedAt - seen.ReturnedAt) is not { } after ? "never again"
            : after > late.Limit ? $"again only after {Format(after)}"
            : expected.Kind == ActivityKind.Subscription ? "on fewer connections after it" : "only briefly after it";
    }

    /// <summary>A request that still waits counts as served, so the surplus is never too high.</summary>
    private static string? DescribeExtraWrites(Observation seen, Expectation write)
    {
        var requests = seen.Requests.Where(request => request.Url == write.WrittenOnceBy).ToList();
        var surplus = seen.Exchanges.Where(one => write.Matches(one) && one.Succeeded).Sum(one => one.Count)
            - requests.Count(request => request.Error is null);
        return requests.Count == 0 || surplus <= 0 ? null
            : $"Redis applied {write.Name} {(surplus == 1 ? "once" : $"{surplus} times")} more than requests succeeded: "
                + (requests.Exists(request => request.Error is not null)
                    ? "a write was applied although its request failed, or applied twice." : "a write was applied twice.");
    }
}
