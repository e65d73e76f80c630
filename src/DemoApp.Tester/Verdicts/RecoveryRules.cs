using DemoApp.Tester.Learning;

namespace DemoApp.Tester.Verdicts;

/// <summary>The rules for when an attached application, which the test cannot restart, is ready for the next scenario.</summary>
internal static class RecoveryRules
{
    /// <summary>The time in which all learned work can show that it is back.</summary>
    public static TimeSpan GetWindow(Baseline baseline) => baseline.Latency + (1.5 * Expectation.MinStreak)
        + (2 * baseline.Expectations.Select(expected => expected.ConfirmationTime).DefaultIfEmpty().Max());

    /// <param name="seen">The last scenario, continued until now.</param>
    /// <param name="endedAt">When that scenario ended.</param>
    public static bool HasRecovered(Observation seen, TimeSpan endedAt) => WorksNow(seen) && !HasHangingRequest(seen, endedAt);

    private static bool WorksNow(Observation seen)
    {
        var since = new[] { seen.ReturnedAt, seen.Now - GetWindow(seen.Baseline) }.Max();
        return new RecoveryStatus(seen with { BeganAt = since, ReturnedAt = since }).BackAfter is not null;
    }

    private static bool HasHangingRequest(Observation seen, TimeSpan endedAt) =>
        seen.Requests.Any(request => request.IsOpen && request.StartedAt < endedAt);
}
