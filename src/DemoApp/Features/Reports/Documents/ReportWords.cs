using System.Globalization;
using DemoApp.Features.Reports.Events;
using DemoApp.Features.Reports.Model;
using DemoApp.Features.Room.Questions;
using DemoApp.Features.Strategies;
using DemoApp.Platform.Settings;

namespace DemoApp.Features.Reports.Documents;

/// <summary>Words a report's figures, the same in every format. A null figure reads "not seen", and never 0.</summary>
internal static class ReportWords
{
    public const string NotSeen = "not seen";
    public const string DowntimeSpan = "first error → first success";
    private const string FailoverSpan = "first error → first success via failover";
    private const string RepairSpan = "break → local testdb is stable again";

    public static string Began(Report report)
    {
        var began = $"{At(report.BeganAt)}, {report.CauseLabel}";
        return report.By is null ? began : $"{began}, by {report.By}";
    }

    public static string Ended(Report report) => report switch
    {
        { EndedAt: { } at, Ended: { } how } => $"{At(at)}, {how}, after {WholeSeconds((at - report.BeganAt).TotalSeconds)}",
        _ => "not yet",
    };

    /// <summary>Lists a site's durations. Scripts select the CSV's rows by these names.</summary>
    public static IEnumerable<TimeRow> Times(SiteReport site)
    {
        var (seconds, times) = (site.Seconds, site.Times);
        yield return new(
            "Detected by an attendee", "break → first failed request", seconds.ToFirstFailure,
            "Detected by an attendee: break → first request that failed", times.FirstFailure is { } status ? $"{status}" : null);
        yield return new(
            "Detected by the console", "break → first change in Kubernetes or in a probe", seconds.ToNotice,
            "Detected by the console: break → first observation that is not a healthy one",
            EventText.Describe(times.Symptom, times.NoticedAs), IsShown: false);
        yield return new(
            "Failover for attendees", FailoverSpan, seconds.ToFailOver, "Failed over: first failure → first page another way",
            times.FailedOverBy is { } way ? $"via {way}" : null, IsShown: seconds.ToFailOver > seconds.Unserved);
        yield return new("Repaired", RepairSpan, seconds.ToRepair, "Repaired: break → its own testdb answers for good");
        // Only the headline gives the shop's downtime. This figure differs from it, because attendees refresh when they like.
        yield return new(
            "Seen by attendees", $"{DowntimeSpan}, whenever they refreshed", seconds.Unserved,
            "Without a page: first failure → first page again");
        if (site.Visitor is { } visitor)
        {
            yield return new(
                "Downtime for the built-in visitor", "total time with errors", visitor.Downtime, "visitor_downtime", IsWhole: true,
                IsShown: false);
            yield return new(
                "Failover for the built-in visitor", FailoverSpan, visitor.ToFailOver, "visitor_failover", IsWhole: true, IsShown: false);
        }
    }

    /// <summary>Returns the cells of the durations that the page and Markdown show.</summary>
    public static IEnumerable<string[]> ShownTimes(SiteReport site, bool onlyMeasured = false) => Times(site)
        .Where(time => time.IsShown && (time.Seconds is not null || !onlyMeasured))
        .Select(time => new[] { time.Name, time.From, time.Words });

    public static string[] WaitColumns => ["test client", "mostly got", "median wait", "served"];

    public static IEnumerable<string[]> Waits(OutageWaits waits) =>
        waits.Rows.Select(row => new[] { row.Client, row.Result.Got, row.Result.Wait, $"{row.Result.Served} of {row.Result.Requests}" });

    public static IEnumerable<(string Name, int Count)> Requests(RequestsReport requests) =>
    [
        ("200", requests.Ok), ("500", requests.Refused500), ("504", requests.Silent504), ("429", requests.Busy429),
        ("other", requests.Other),
    ];

    public static IEnumerable<(string Name, string Count)> Writes(Report report) =>
        WriteWords.ListRows(report).Select(row => (row.Name, Count(row.Count)));

    /// <summary>Returns one line for each question: what was asked, what attendees chose, and what happened.</summary>
    public static IEnumerable<string> Predictions(Report report) =>
        from prediction in report.Predictions ?? []
        join question in Question.InOrder on prediction.Id equals question.Id
        let counts = question.Answers.Select(answer => $"{answer.Text} {Count(prediction.Counts?.GetValueOrDefault(answer.Id) ?? 0)}")
        select $"“{question.Text}” Attendees predicted: {string.Join(", ", counts)}. {prediction.Result}";

    /// <summary>Lists what the recording lacks.</summary>
    public static IEnumerable<string> Gaps(Report report)
    {
        if (report.Restarts > 0)
        {
            yield return "DemoApp restarted during this run, so events of that time may be missing.";
        }
        if (report.Cut is not null)
        {
            yield return report.Cut;
        }
    }

    public static string Duration(double? seconds) => seconds switch
    {
        null => NotSeen,
        < 10 => string.Create(CultureInfo.InvariantCulture, $"{seconds:0.00} s"),
        < 60 => string.Create(CultureInfo.InvariantCulture, $"{seconds:0.0} s"),
        _ => WholeSeconds(seconds.Value),
    };

    public static string WholeSeconds(double seconds)
    {
        var whole = (long)Math.Round(seconds);
        return whole == 0 && seconds > 0 ? "under 1 s" : DurationText.ForPeople(whole);
    }

    public static string Milliseconds(double? ms) => ms is null ? NotSeen : string.Create(CultureInfo.InvariantCulture, $"{ms:0.#} ms");

    public static string At(DateTimeOffset at) => at.UtcDateTime.ToString("yyyy-MM-dd HH:mm:ss 'UTC'", CultureInfo.InvariantCulture);

    public static string Clock(DateTimeOffset at) => at.UtcDateTime.ToString("HH:mm:ss.f", CultureInfo.InvariantCulture);

    /// <summary>Formats the seconds from the break to the event, with a sign.</summary>
    public static string Offset(Report report, TimelineEvent seen) =>
        string.Create(CultureInfo.InvariantCulture, $"{(seen.At - report.BeganAt).TotalSeconds:+0.0;-0.0;+0.0}");

    private static string Count(long? count) => count is { } known ? known.ToString(CultureInfo.InvariantCulture) : NotSeen;
}

/// <param name="From">What the duration spans.</param>
/// <param name="Detail">What was seen at its end.</param>
/// <param name="IsWhole">Whether it was measured in whole seconds.</param>
/// <param name="IsShown">False for a figure that repeats another or teaches nothing. CSV and the workbook keep it for scripts.</param>
internal sealed record TimeRow(
    string Name, string From, double? Seconds, string CsvName, string? Detail = null, bool IsWhole = false, bool IsShown = true)
{
    public string Words
    {
        get
        {
            if (Seconds is not { } seconds)
            {
                return ReportWords.NotSeen;
            }
            if (IsWhole)
            {
                return ReportWords.WholeSeconds(seconds);
            }

            var duration = ReportWords.Duration(seconds);
            return Detail is null ? duration : $"{duration} ({Detail})";
        }
    }
}
