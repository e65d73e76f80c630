using System.Globalization;
using DemoApp.Features.Reports.Events;

namespace DemoApp.Features.Reports.Documents;

/// <summary>A report's figures as words, the same in every format. What is null was not seen, and is never a 0.</summary>
internal static class ReportWords
{
    public const string NotSeen = "not seen";

    public static string Title(Report report) =>
        $"Outage of {report.FirstBroken()?.Site ?? report.Start.FirstOrDefault()?.Name ?? "testdb"}";

    public static string Began(Report report) =>
        $"{At(report.BeganAt)}, {report.Cause}{(report.By is { } by ? $", by {by}" : ", observed")}";

    public static string Ended(Report report) => report switch
    {
        { EndedAt: { } at, Ended: { } how } => $"{At(at)}, {how}, after {Duration((at - report.BeganAt).TotalSeconds)}",
        _ => "not yet",
    };

    /// <summary>The row of figures of a site: what was measured, from what to what, and the figure.</summary>
    public static IEnumerable<(string Name, string From, double? Seconds, string Words)> Times(SiteReport site) =>
    [
        Row("Detected by an attendee", "break → first request that failed", site.Seconds.ToFirstFailure,
        site.Times.FirstFailure is { } status ? $"{status}" : null),
        Row("Detected by the console", "break → first observation that is not a healthy one", site.Seconds.ToNotice,
        site.Times.NoticedAs is { } why ? EventText.Of(why) : null),
        Row("Failed over", "first failure → first page another way", site.Seconds.ToFailOver,
        site.Times.FailedOverBy is { } way ? $"by {way}" : null),
        Row("Repaired", "break → its own testdb answers for good", site.Seconds.ToRepair, null),
        Row("Without a page", "first failure → first page again", site.Seconds.Unserved, null),
    ];

    public static IEnumerable<(string Name, int Count)> Requests(RequestsReport requests) =>
    [
        ("200", requests.Ok), ("500", requests.Refused500), ("504", requests.Silent504), ("429", requests.Busy429),
        ("other", requests.Other),
    ];

    public static IEnumerable<(string Name, long? Count)> WriteCounts(WritesReport? writes) =>
        [("acknowledged", writes?.Acknowledged), ("not here at the end", writes?.NotHere), ("came late", writes?.Late), ("lost", writes?.Lost)];

    public static IEnumerable<(string Name, string Count)> Writes(WritesReport? writes) =>
        WriteCounts(writes).Select(row => (row.Name, Count(row.Count)));

    public static string Duration(double? seconds) => seconds switch
    {
        null => NotSeen,
        < 10 => string.Create(CultureInfo.InvariantCulture, $"{seconds:0.00} s"),
        < 120 => string.Create(CultureInfo.InvariantCulture, $"{seconds:0.0} s"),
        _ => string.Create(CultureInfo.InvariantCulture, $"{Math.Floor(seconds.Value / 60):0} min {seconds % 60:00} s"),
    };

    public static string Milliseconds(double? ms) => ms is null ? NotSeen : string.Create(CultureInfo.InvariantCulture, $"{ms:0.#} ms");

    public static string At(DateTimeOffset at) => at.UtcDateTime.ToString("yyyy-MM-dd HH:mm:ss 'UTC'", CultureInfo.InvariantCulture);

    public static string Clock(DateTimeOffset at) => at.UtcDateTime.ToString("HH:mm:ss.f", CultureInfo.InvariantCulture);

    /// <summary>Seconds from the break.</summary>
    public static string Offset(Report report, TimelineEvent seen) =>
        string.Create(CultureInfo.InvariantCulture, $"{(seen.At - report.BeganAt).TotalSeconds:+0.0;-0.0;+0.0}");

    private static (string, string, double?, string) Row(string name, string from, double? seconds, string? how) =>
        (name, from, seconds, seconds is null || how is null ? Duration(seconds) : $"{Duration(seconds)} ({how})");

    private static string Count(long? count) => count is { } known ? known.ToString(CultureInfo.InvariantCulture) : NotSeen;
}
