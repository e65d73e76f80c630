using DemoApp.Features.Reports.Documents;

namespace DemoApp.Features.Lessons;

/// <summary>Turns what a lesson has measured into its figures, and says so if they contradict its announcement. Pure.</summary>
internal static class LessonVerdict
{
    /// <summary>If the lost pod served the database, requests fail until another pod has taken over. A longer gap is an outage.</summary>
    private const int MaxTakeoverSeconds = 5;

    public static LessonView OfLostPod(LessonView view, LessonRequests requests, RequestsReport? outage)
    {
        var gap = Math.Max(1, requests.DowntimeSeconds);
        var claim = requests.Failed == 0
            ? "One pod was lost, and no request failed." : $"One pod was lost, and another took over in {gap} s.";
        var problem = gap > MaxTakeoverSeconds ? $"One lost pod took the shop down for {gap} s." : null;
        return Compare(Decide(view, claim, problem), requests, outage);
    }

    public static LessonView OfPreparedBreak(LessonView view, LessonRequests requests, RequestsReport? outage) =>
        Compare(Decide(view, "The same break, and no request failed.", requests.Problem), requests, outage);

    /// <param name="outage">The shop of the last full outage, if there was one.</param>
    private static LessonView Compare(LessonView view, LessonRequests requests, RequestsReport? outage)
    {
        LessonFigure[] before = outage is null
            ? [] : [new("failedRequestsInOutage", LessonRequests.FailedIn(outage), $"of {outage.Total:N0} failed in the outage")];
        return view with
        {
            Text = $"DemoApp itself made {view.OwnVisits:N0} of these {requests.Total:N0} requests.",
            Figures = [.. before, new("failedRequests", requests.Failed, $"of {requests.Total:N0} requests failed now")],
        };
    }

    /// <param name="missing">How many of the visits in <paramref name="apart"/> a database still lacked at the end.</param>
    public static LessonView OfCutLink(LessonView view, LessonRequests requests, VisitCounts before, VisitCounts apart, long missing)
    {
        var writes =
            apart.Clusters.Select(name => new LessonFigure($"writes.{name}", apart.Own(name) - before.Own(name), $"writes in {name}"));
        var problem = requests.Problem;
        if (missing > 0)
        {
            problem = $"The counts did not meet: {missing:N0} writes are missing.";
        }
        else if (before.Clusters.Any(other => other != view.Cluster && apart.Of(view.Cluster, other) >= apart.Own(view.Cluster)))
        {
            problem = "The counts did not drift apart: replication went on.";
        }
        return Decide(view, "Both shops kept selling, and the counts met again.", problem) with
        {
            Text = $"Each write is a visit while the link was cut. DemoApp itself made {view.OwnVisits:N0} of them.",
            Figures = [.. writes, new("writesLost", missing, missing == 0 ? "writes lost" : "writes lost or still missing")],
        };
    }

    private static LessonView Decide(LessonView view, string claim, string? problem) =>
        view with { Headline = problem ?? claim, AsAnnounced = problem is null };
}

/// <summary>The requests to all shops during a lesson, with DemoApp's own visits.</summary>
internal sealed record LessonRequests(int Failed, int Total, long DowntimeSeconds = 0)
{
    public string? Problem => Failed == 0 ? null : $"{Failed:N0} of {Total:N0} requests failed, although none should.";

    public static int FailedIn(RequestsReport requests) => requests.Refused500 + requests.Silent504;
}
