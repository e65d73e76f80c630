using DemoApp.Features.Diagnosis;
using DemoApp.Features.Reports.Events;
using DemoApp.Features.Reports.Model;

namespace DemoApp.Features.Reports.Figures;

/// <summary>A cluster between two events. Bands and figures are both computed from these periods, so that they agree.</summary>
/// <param name="From">Seconds since 1970, as is <paramref name="To"/>.</param>
internal sealed record ClusterPeriod(double From, double To, ClusterDiagnosis Cluster)
{
    /// <summary>Null while the pods could not be seen.</summary>
    public int? ReadyPods => Cluster.Nodes.Quorum is null ? null : Cluster.Nodes.Ready;

    public bool IsDatabaseDown => Cluster.Facts is { IsDatabaseDown: true, IsTunnelBroken: false };

    /// <summary>Whether the shop's only database has failed. The visitor asks once a second, so it may miss a short period.</summary>
    public bool IsShopCutOff => Cluster.Facts is { IsDatabaseDown: true, IsRerouted: false } && Cluster.OpenIncident is not null;

    /// <summary>Adds up the time since the run began. The recorded seconds start earlier.</summary>
    public static double Total(Report report, IEnumerable<ClusterPeriod> periods) =>
        periods.Sum(period => Math.Max(0, period.To - Math.Max(period.From, UnixTime.Seconds(report.BeganAt))));

    /// <summary>Lists the periods from the first recorded second to the last.</summary>
    public static IEnumerable<ClusterPeriod> List(Report report, string site)
    {
        var from = report.Seconds.At is [var first, ..] ? first : UnixTime.Seconds(report.BeganAt);
        var end = report.Seconds.At is [.., var last] ? last + report.Seconds.Step : from;
        return List(RecordedClusters.AtStartOf(report), report.Events, from, end)[site];
    }

    /// <param name="clusters">The clusters before the first event. The events are applied to them.</param>
    public static ILookup<string, ClusterPeriod> List(RecordedClusters clusters, IEnumerable<TimelineEvent> events, double from, double end)
    {
        List<ClusterPeriod> periods = [];
        foreach (var change in events.Where(change => change.Value is not null))
        {
            AddUntil(UnixTime.Seconds(change.At));
            clusters.Apply(change);
        }
        AddUntil(end);
        return periods.ToLookup(period => period.Cluster.Facts.Name);

        void AddUntil(double at)
        {
            var to = Math.Max(from, at);
            periods.AddRange(clusters.Diagnoses.Values.Select(cluster => new ClusterPeriod(from, to, cluster)));
            from = to;
        }
    }
}
