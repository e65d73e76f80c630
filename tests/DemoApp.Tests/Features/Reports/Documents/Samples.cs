using System.Collections.Immutable;
using DemoApp.Features.Reports.Documents;
using DemoApp.Features.Reports.Events;
using DemoApp.Features.Reports.Pages;
using DemoApp.Features.Reports.Requests;
using DemoApp.Features.Reports.Runs;
using DemoApp.Features.Reports.Seconds;
using DemoApp.Tests.Platform.Html;

namespace DemoApp.Tests.Features.Reports.Documents;

internal static class Samples
{
    public static readonly DateTimeOffset Began = new(2026, 1, 2, 3, 4, 5, TimeSpan.Zero);

    public static Report Report(string site = "demo-clustera", int seconds = 20, int second = 0, params TimelineEvent[] events)
    {
        var began = Began.AddSeconds(second);
        var marks = new SiteMarks { BrokenAt = began, IsTold = true, FirstFailureAt = began.AddSeconds(2.5), FirstFailure = 500 };
        return new(
            $"{began:yyyyMMdd-HHmmss}-{site}", "lab", "ended", began, began.AddSeconds(60), "healthy again", $"break of {site}",
            "presenter",
            [new(site, marks, SiteDurations.Of(marks), new(30, 20, 6, 4, 0, 0), 1.5, 900)],
            null, [], [new(site, ImmutableSortedDictionary<EventKind, string>.Empty.Add(EventKind.State, "Serving"))], [.. events],
            SecondColumns.Of([site], [.. Enumerable.Range(0, seconds).Select(n => new Second(
                began.ToUnixTimeSeconds() + n, [new(new RequestCounts(n, n % 3, 0, 0, 0), 1.5f, 3f, n % 2 == 0 ? 0 : null, null)]))]));
    }

    public static TimelineEvent Event(string text, string? by = null, EventKind kind = EventKind.Operation) =>
        new(1, Began.AddSeconds(1), kind, "demo-clustera", text, By: by);

    public static Task<string> HtmlAsync(Report report) => Templates.RenderAsync(ReportPage.Create(new(report, [])));
}
