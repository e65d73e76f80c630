using DemoApp.Tester.Learning;
using DemoApp.Tester.Requests;

namespace DemoApp.Tester.Verdicts;

/// <summary>The rules for what a URL answers.</summary>
internal sealed class StatusRules(Observation seen, UrlBaseline url)
{
    private const int TooManyRequests = 429;

    private readonly List<RequestSample> requests =
        seen.GetRequests(url).FindAll(request => request.LastedUntil(seen.BeganAt) && !seen.IsUndecided(request));

    /// <summary>The test's own requests may have used up a quota, which hides whether the URL is back.</summary>
    public bool IsRateLimited => requests is [.., { Status: TooManyRequests }];

    /// <summary>A URL is back when it has had its earlier status for a whole streak, and ever since.</summary>
    /// <returns>The end of the first of those requests; null if it is not back.</returns>
    public TimeSpan? FindReturn()
    {
        var streak = requests.Skip(requests.FindLastIndex(request => !url.IsServed(request)) + 1)
            .Where(request => request.LastedUntil(seen.ReturnedAt)).ToList();
        var isLongEnough = streak.FindAll(request => request.StartedAt >= seen.ReturnedAt) is [var oldest, .., var newest]
            && newest.StartedAt - oldest.StartedAt >= Expectation.MinStreak;
        return isLongEnough ? streak.Min(request => request.EndedAt) : null;
    }

    /// <summary>Says what a URL that is not back answers instead.</summary>
    public string DescribeChange() => requests is [.., { Status: { } status } last] && !url.IsServed(last)
        ? $": it answered {url.StatusText} before the fault, and now {status}" : "";

    /// <summary>With <c>--must-serve</c>, no request may get another status than before.</summary>
    public string? FindUnserved()
    {
        // An application that starts during the fault cannot serve before it listens.
        var from = seen.Scenario.StartsApplication ? seen.BeganAt + seen.Baseline.StartupTime + seen.Options.MaxWait : TimeSpan.Zero;
        var judged = requests.FindAll(request => request.StartedAt >= from);
        var unserved = judged.Count(request => !url.IsServed(request));
        if (!seen.Options.MustServe || unserved == 0)
        {
            return null;
        }
        return $"{unserved} of {judged.Count} requests to {url.Url} did not get {url.StatusText}, as --must-serve asks.";
    }

    /// <summary>Counts the responses by status.</summary>
    public Cost Describe()
    {
        var during = requests.FindAll(request => request.StartedAt < seen.FaultEndedAt);
        var after = requests.FindAll(request => request.StartedAt >= seen.FaultEndedAt);
        return new($"{url.Url} during the fault: {Count(during)}" + (after is [] ? "" : $"; after it: {Count(after)}"));
    }

    private static string Count(List<RequestSample> requests) => requests is [] ? "no request"
        : string.Join(", ", requests.CountBy(request => request.Outcome).Select(count => $"{count.Value} × {count.Key}"));
}
