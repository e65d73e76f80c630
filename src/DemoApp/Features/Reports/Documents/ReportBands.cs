using DemoApp.Features.Reports.Seconds;
using DemoApp.Redis;

namespace DemoApp.Features.Reports.Documents;

/// <summary>Computes the bands of state: what each shop returned, and how its database and pods did, as segments on the time axis.</summary>
internal sealed class ReportBands(Report report, TimeAxis axis)
{
    /// <summary>Starts with the clusters that broke. The others get only their shop's band, if it was measured.</summary>
    public IEnumerable<Band> All()
    {
        var broken = report.Sites.Where(site => site.Times.BrokenAt is not null).Select(site => site.Site).ToHashSet();
        foreach (var site in report.Seconds.Sites.OrderByDescending(site => broken.Contains(site.Site)))
        {
            if (site.Visitor is not null)
            {
                yield return new("Shop", site.Site, Shop(site));
            }
            if (site.Visitor is null || broken.Contains(site.Site))
            {
                yield return new("Database", site.Site, Database(site));
            }
            if (broken.Contains(site.Site) && Pods(site) is [_, ..] pods)
            {
                yield return new("Redis pods", site.Site, pods);
            }
        }
    }

    /// <summary>Returns the periods in which the shop failed. Reports of earlier releases know only when its database did.</summary>
    public BandSegment[] Outages(SiteColumns site) =>
        [.. (site.Visitor is null ? Database(site) : Shop(site)).Where(segment => segment.Class != "ok")];

    private BandSegment[] Shop(SiteColumns site) => Segments(Samples(i => site.Visitor?[i] switch
    {
        null => null,
        StatusCodes.Status200OK => ("ok", "200"),
        StatusCodes.Status504GatewayTimeout => ("silent", "504"),
        _ => ("refused", "500"),
    }));

    private BandSegment[] Database(SiteColumns site)
    {
        var eventsFrom = EventsFrom(site);
        var earlier = Samples(i => StateOf(site.Database?[i])).Where(sample => sample.To <= eventsFrom);
        return Segments(earlier.Concat(Observed(site, period => StateOf(period.Database))));
    }

    private static (string, string)? StateOf(TestdbStatus? status) => status switch
    {
        TestdbStatus.Serving => ("ok", "serving"),
        TestdbStatus.Refused => ("refused", "down"),
        TestdbStatus.Silent => ("silent", "silent"),
        _ => null,
    };

    /// <summary>The seconds before the run can hold the end of the previous outage, which the run's events know nothing of.</summary>
    private long EventsFrom(SiteColumns site) => report.Seconds.At
        .Select((at, i) => (End: at + report.Seconds.Step, Status: site.Database?[i] ?? TestdbStatus.Serving))
        .LastOrDefault(second => second.End <= report.BeganAt.ToUnixTimeSeconds() && second.Status != TestdbStatus.Serving).End;

    private BandSegment[] Pods(SiteColumns site) => Segments(Observed(site, period => period switch
    {
        { ReadyPods: null } => null,
        { HasQuorum: true } => ("ok", $"{period.ReadyPods} ready"),
        _ => ("refused", $"{period.ReadyPods} ready"),
    }));

    private IEnumerable<Period> Samples(Func<int, (string, string)?> stateAt) =>
        report.Seconds.At.Select((at, i) => new Period(at, at + report.Seconds.Step, stateAt(i)));

    /// <summary>Returns the cluster's periods without the time in which DemoApp was not recording.</summary>
    private IEnumerable<Period> Observed(SiteColumns site, Func<ClusterPeriod, (string, string)?> stateOf)
    {
        var eventsFrom = EventsFrom(site);
        var recorded = Merge(Samples(_ => ("", "")).Where(sample => sample.From >= eventsFrom));
        return from period in ClusterPeriod.List(report, site.Site)
               from stretch in recorded
               let part = new Period(Math.Max(period.From, stretch.From), Math.Min(period.To, stretch.To), stateOf(period))
               where part.To > part.From
               select part;
    }

    private BandSegment[] Segments(IEnumerable<Period> periods) =>
    [
        .. Merge(periods).Select(period => new BandSegment(
            period.State!.Value.Class, period.State.Value.Word, axis.Share(period.From), axis.Share(period.To) - axis.Share(period.From),
            ReportWords.WholeSeconds(Seconds(period)))),
    ];

    /// <summary>The visitor's whole seconds can reach beyond the run, but a failure that it measured in the run cannot.</summary>
    private double Seconds(Period period)
    {
        var end = report.EndedAt is { } ended ? TimeAxis.Seconds(ended) : period.To;
        var inRun = Math.Min(period.To, end) - Math.Max(period.From, TimeAxis.Seconds(report.BeganAt));
        return period.State?.Class != "ok" && inRun > 0 ? inRun : period.To - period.From;
    }

    /// <summary>Merges adjacent periods of the same state. Time that was not observed stays empty.</summary>
    private static List<Period> Merge(IEnumerable<Period> periods)
    {
        var merged = new List<Period>();
        foreach (var period in periods.Where(period => period.State is not null))
        {
            if (merged is [.., var last] && last.State == period.State && last.To >= period.From)
            {
                merged[^1] = last with { To = period.To };
            }
            else
            {
                merged.Add(period);
            }
        }
        return merged;
    }

    private readonly record struct Period(double From, double To, (string Class, string Word)? State);
}

/// <param name="Part">Shop, Database or Redis pods.</param>
public sealed record Band(string Part, string Site, IReadOnlyList<BandSegment> Segments)
{
    public string Description => $"{Part} in {Site}: {string.Join(", then ", Segments.Select(one => $"{one.Word} for {one.Duration}"))}";
}

/// <param name="Class">The CSS class of the state: ok, refused or silent.</param>
public sealed record BandSegment(string Class, string Word, double X, double Width, string Duration);

/// <summary>The model of Bands.cshtml.</summary>
public sealed record BandsModel(IReadOnlyList<Band> Bands, TimeAxis Axis);
