using DemoApp.Tester.Learning;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Verdicts;

/// <summary>The rules for when the next scenario may begin without a restart, so that it does not inherit the last one's damage.</summary>
internal static class RecoveryRules
{
    /// <summary>The time in which all learned work can show that it is back.</summary>
    public static TimeSpan GetWindow(Baseline baseline) =>
        (1.5 * Expectation.MinStreak) + (2 * baseline.Expectations.Select(expected => expected.ConfirmationTime).DefaultIfEmpty().Max());

    /// <summary>After a cold start, the names that contain a process's id are no longer those that were learned.</summary>
    public static bool IsWorthWaiting(Observation last) =>
        last is { ExitCode: null, Scenario.StartsApplication: false } && new RecoveryStatus(last).BackAfter is not null;

    /// <param name="seen">The last scenario, continued until now.</param>
    /// <param name="endedAt">When that scenario ended.</param>
    public static bool HasRecovered(Observation seen, TimeSpan endedAt) =>
        WorksNow(seen) && !HasHangingRequest(seen, endedAt) && !UsesSecondCluster(seen) && (seen.Options.Attaches || HasEndedBackoff(seen));

    private static bool WorksNow(Observation seen)
    {
        var since = new[] { seen.ReturnedAt, seen.Now - GetWindow(seen.Baseline) }.Max();
        return new RecoveryStatus(seen with { BeganAt = since, ReturnedAt = since }).BackAfter is not null;
    }

    private static bool HasHangingRequest(Observation seen, TimeSpan endedAt) =>
        seen.Requests.Any(request => request.IsOpen && request.StartedAt < endedAt);

    /// <summary>The next fault hits only the first cluster.</summary>
    private static bool UsesSecondCluster(Observation seen) => seen.Exchanges
        .Where(exchange => exchange is { Cluster: > 0, IsWork: true } && exchange.LastedUntil(seen.Now - Expectation.MinStreak))
        .Any(exchange => seen.Baseline.Expectations.Any(expected => expected.Matches(exchange)));

    /// <summary>A worker such as RQ's resets its retry delay only when a read returns, not when it blocks again.</summary>
    private static bool HasEndedBackoff(Observation seen) => seen.Baseline.Expectations
        .Where(expected => expected.Kind == ActivityKind.BlockingRead)
        .All(expected => seen.Exchanges.Any(read => expected.IsSameJob(read) && read.Succeeded && read.RepliedAt >= seen.ReturnedAt));
}
