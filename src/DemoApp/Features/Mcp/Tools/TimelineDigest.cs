using System.Collections.Immutable;
using DemoApp.Features.Reports.Documents;
using DemoApp.Features.Reports.Events;
using DemoApp.Features.Reports.Findings;
using DemoApp.Features.Reports.Requests;
using DemoApp.Features.Reports.Seconds;

namespace DemoApp.Features.Mcp.Tools;

/// <summary>The timeline in the size an assistant can read: events as sentences, and the seconds of each site summed up.</summary>
internal sealed class TimelineDigest(EventLog events, SecondLog seconds, RequestTallies tallies, TimeProvider time)
{
    private const int MostMinutes = SecondLog.Kept / 60;
    private const int MostEvents = 200;

    /// <param name="isHidden">Without what tells the cause of an outage.</param>
    public Answer Last(int minutes, bool isHidden)
    {
        var now = time.GetUtcNow();
        var from = now - TimeSpan.FromMinutes(Math.Clamp(minutes, 1, MostMinutes));
        var told = EventText.Told(events.After(0).Where(one => one.At >= from && !(isHidden && HiddenReport.TellsCause(one)))).ToArray();
        var rows = seconds.Between(from.ToUnixTimeSeconds());
        return new(
            now, told.Length > MostEvents ? $"{told.Length - MostEvents} older events are left out. Ask for fewer minutes." : null,
            [.. told.TakeLast(MostEvents).Select(one => new Line(one.At, one.Cluster, one.Text, one.By))],
            [.. tallies.All.Select((site, place) => Sum(site.Site, [.. rows.Select(row => row.Sites[place])]))]);
    }

    private static Requests Sum(string cluster, ImmutableArray<SiteSecond> seconds)
    {
        var counts = seconds.Aggregate(default(RequestCounts), (sum, next) => sum + next.Requests);
        return new(
            cluster, counts.Total, counts.Ok, counts.Refused, counts.Silent, counts.Busy, counts.Other,
            seconds.Max(second => second.P99), seconds.LastOrDefault().LagMs);
    }

    /// <param name="LeftOut">What did not fit; null: nothing.</param>
    internal sealed record Answer(DateTimeOffset Now, string? LeftOut, ImmutableArray<Line> Events, ImmutableArray<Requests> Requests);

    /// <param name="By">Who asked for it; null: it was observed.</param>
    internal sealed record Line(DateTimeOffset At, string? Cluster, string What, string? By);

    /// <param name="SlowestMs">The worst 99th percentile of any second.</param>
    /// <param name="ReplicationLagMs">How far the other clusters are behind its database now; null: not known.</param>
    internal sealed record Requests(
        string Cluster, int Total, int Status200, int Status500, int Status504, int Status429, int Other, float? SlowestMs, int? ReplicationLagMs);
}
