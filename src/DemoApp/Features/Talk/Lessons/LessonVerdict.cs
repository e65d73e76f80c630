using System.Globalization;
using DemoApp.Features.Operations.Model;
using DemoApp.Platform.Settings;

namespace DemoApp.Features.Talk.Lessons;

/// <summary>Pure functions that turn a lesson's measurements into figures, and say if these contradict its announcement.</summary>
internal static class LessonVerdict
{
    /// <summary>If the lost pod served the database, requests fail until another pod has taken over. A longer gap is an outage.</summary>
    private const int MaxTakeoverSeconds = 5;

    /// <summary>Without this, "0 visits lost" would suggest that Active-Active keeps every write.</summary>
    private const string WhyCountsMeet = "The shops' own counts add up. Of two SETs on one key, one would be lost.";

    public static LessonView OfLostPod(LessonView view, LessonMeasurements measured)
    {
        var seconds = measured.Run.DowntimeSeconds;
        var (headline, text) = seconds switch
        {
            0 => ("One lost pod cost no downtime.", "The other pods kept the quorum, and the pod returned without a person."),
            <= MaxTakeoverSeconds => (
                $"One lost pod cost {seconds} {(seconds == 1 ? "second" : "seconds")}.",
                "Another pod took over, and the lost one returned without a person."),
            _ => ($"One lost pod took the shop down for {Duration(seconds)}.", "A takeover should cost only a few seconds."),
        };
        view = view with { Headline = headline, Text = text, AsAnnounced = seconds <= MaxTakeoverSeconds };
        return Compare(view, measured, outageTitle: "All pods lost", title: "One pod lost");
    }

    public static LessonView OfPreparedBreak(LessonView view, LessonMeasurements measured)
    {
        var seconds = measured.Run.DowntimeSeconds;
        var (headline, text) = seconds == 0
            ? ("Prepared, losing all pods cost no downtime.", "The failover was in place, so another cluster served the shop.")
            : ($"Prepared, the shop was still down for {Duration(seconds)}.", "The failover should have left no gap.");
        view = view with { Headline = headline, Text = text, AsAnnounced = seconds == 0 };
        return Compare(view, measured, outageTitle: "Unprepared", title: "Prepared");
    }

    public static LessonView OfCutLink(LessonView view, LessonMeasurements measured)
    {
        var (atCut, apart, atEnd) = (measured.AtCut!, measured.Apart!, measured.AtEnd!);
        var missing = atEnd.CountMissing(apart);
        // A failed visit of DemoApp's own counts as a second of downtime, even if the report has none.
        var minDowntime = Math.Min(view.OwnVisitsFailed, 1);
        var downtime = Math.Max(measured.Run.MaxDowntimeSeconds, minDowntime);
        var wasReplicated = apart.Clusters.Any(other => other != view.Cluster && apart.Of(view.Cluster, other) >= apart.Own(view.Cluster));
        var problem = FindProblem(wasReplicated, missing, downtime);
        var cut = DescribeCut(view.Counts, wasReplicated, downtime);
        // The first sample comes a moment after the cut. What every database has is exactly what was written before it.
        Func<string, long> countBefore = wasReplicated ? atCut.Own : apart.Everywhere;
        var writes = apart.Clusters.Select(name => (Name: name, Count: apart.Own(name) - countBefore(name))).ToArray();
        var visitsBefore = Number(apart.Clusters.Sum(countBefore));
        var visitsDuring = Wording.List(writes.Select(shop => $"{Number(shop.Count)} in {shop.Name}"));
        // Attendees go on visiting until the lesson ends, and the total includes those visits.
        var visitsAfter = atEnd.CountAdded(apart);
        var afterwards = visitsAfter > 0 ? $" After it: {Number(visitsAfter)}." : "";
        var why = problem is null ? $" {WhyCountsMeet}" : "";
        return view with
        {
            Headline = problem ?? "The counts drifted apart, and met again.",
            Text = $"{cut} Visits before the cut: {visitsBefore}. During it: {visitsDuring}.{afterwards}{why}",
            AsAnnounced = problem is null,
            Counts = EndCutAt(apart, view.Counts),
            Figures =
            [
                .. writes.Select(shop => Count($"writes.{shop.Name}", shop.Count, $"writes in {shop.Name}")),
                Downtime("shopDowntimeSeconds", downtime, "shop downtime") with { IsMain = false },
                Count("commonTotal", atEnd.CommonTotal, "visits in each database") with { IsMain = true },
                Count("writesLost", missing, LabelMissing(missing)) with { IsMain = true },
            ],
            Timelines = [new(view.Title, measured.Run.Report, view.Cluster)],
        };
    }

    private static string DescribeCut(ImmutableArray<CountSample> samples, bool wasReplicated, long downtime)
    {
        var cutTimes = samples.Where(sample => sample.IsCut).Select(sample => sample.Seconds).DefaultIfEmpty().ToArray();
        var cutSeconds = (long)Math.Round(cutTimes[^1] - cutTimes[0]);
        var cause = wasReplicated ? "The fault was injected" : "Replication was cut";
        // With fewer than two samples of the fault, its duration is not known.
        var duration = cutSeconds > 0 ? $" for {Duration(cutSeconds)}" : "";
        var effect = downtime == 0 ? "no shop had downtime" : $"a shop was down for {Duration(downtime)}";
        return $"{cause}{duration}, and {effect}.";
    }

    /// <summary>
    /// Ends the cut at the sample that the text describes. DemoApp sees a fault end a moment after the databases do, so a later sample
    /// may count as cut although a database already has the visits of another.
    /// </summary>
    private static ImmutableArray<CountSample> EndCutAt(VisitCounts apart, ImmutableArray<CountSample> samples)
    {
        var totals = apart.Totals;
        if (samples.LastOrDefault(sample => sample.IsCut && HasTotalsOfApart(sample)) is not { } last)
        {
            return samples;
        }

        return [.. samples.Select(sample => sample with { IsCut = sample.IsCut && sample.Seconds <= last.Seconds })];

        bool HasTotalsOfApart(CountSample sample) => !totals.Except(sample.Visits).Any();
    }

    private static string LabelMissing(long missing) => missing switch
    {
        0 => "visits lost",
        1 => "visit lost or still missing",
        _ => "visits lost or still missing",
    };

    private static string? FindProblem(bool wasReplicated, long missing, long downtime)
    {
        if (missing > 0)
        {
            return $"The counts did not meet: {Number(missing)} missing.";
        }

        if (wasReplicated)
        {
            return "The counts did not drift apart: replication went on.";
        }

        return downtime > 0 ? $"The counts met, but a shop was down for {Duration(downtime)}." : null;
    }

    /// <summary>Compares the lesson with the outage. Downtime is the main figure, because it is also measured without attendees.</summary>
    private static LessonView Compare(LessonView view, LessonMeasurements measured, string outageTitle, string title)
    {
        var (run, outage) = (measured.Run, measured.Outage);
        var downtime = Downtime("shopDowntimeSeconds", run.DowntimeSeconds, LabelOf(title));
        var failed = Count("failedRequests", run.FailedRequests, $"of {Number(run.Requests)} requests failed now");
        var timeline = new LessonTimeline(title, run.Report, view.Cluster);
        view = view with { Text = $"{view.Text}{DescribeRequests(run, outage)}" };
        if (outage is null)
        {
            return view with { Figures = [downtime, failed], Timelines = [timeline] };
        }

        return view with
        {
            Figures =
            [
                Downtime("shopDowntimeSecondsInOutage", outage.DowntimeSeconds, LabelOf(outageTitle)), downtime,
                Count("failedRequestsInOutage", outage.FailedRequests, $"of {Number(outage.Requests)} failed in the outage"), failed,
            ],
            Timelines = [new(outageTitle, outage.Report, view.Cluster), timeline],
        };

        static string LabelOf(string title) => $"shop downtime, {title.ToLowerInvariant()}";
    }

    private static string DescribeRequests(RunFigures run, RunFigures? outage)
    {
        if (run.Requests == 0)
        {
            return "";
        }

        var now = $"{Number(run.FailedRequests)} of {Number(run.Requests)}";
        if (outage is { Requests: > 0 })
        {
            return $" Failed requests: {Number(outage.FailedRequests)} of {Number(outage.Requests)} before, {now} now.";
        }

        return $" {now} requests failed.";
    }

    private static LessonFigure Downtime(string id, long seconds, string label) => new(id, seconds, label, Duration(seconds), IsMain: true);

    private static LessonFigure Count(string id, long count, string label) => new(id, count, label, Number(count), IsMain: false);

    private static string Duration(long seconds) => DurationText.ForPeople(seconds);

    private static string Number(long number) => number.ToString("N0", CultureInfo.InvariantCulture);
}

/// <param name="Run">The lesson's own run.</param>
/// <param name="Outage">The last full outage of the same cluster; null if it has had none.</param>
internal sealed record LessonMeasurements(RunFigures Run, RunFigures? Outage)
{
    /// <summary>The counts when the link had just been cut. Only the cut link has counts.</summary>
    public VisitCounts? AtCut { get; init; }

    /// <summary>The counts just before the link returned.</summary>
    public VisitCounts? Apart { get; init; }

    public VisitCounts? AtEnd { get; init; }
}
