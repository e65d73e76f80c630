using System.Collections.Immutable;
using DemoApp.Features.Reports.Events;
using DemoApp.Redis;

namespace DemoApp.Features.Reports.Documents;

/// <summary>
/// The state of one cluster between two of its events. Bands and figures are both computed from these periods, so that they agree.
/// </summary>
/// <param name="From">Seconds since 1970, as is <paramref name="To"/>.</param>
/// <param name="ReadyPods">Null while the pods could not be seen.</param>
internal sealed record ClusterPeriod(double From, double To, TestdbStatus Database, int? ReadyPods, int Nodes, bool HasQuorum)
{
    public bool IsDatabaseDown => Database is TestdbStatus.Refused or TestdbStatus.Silent;

    /// <summary>Adds up the time since the run began. The recorded seconds start earlier.</summary>
    public static double Total(Report report, IEnumerable<ClusterPeriod> periods) =>
        periods.Sum(period => Math.Max(0, period.To - Math.Max(period.From, TimeAxis.Seconds(report.BeganAt))));

    /// <summary>Lists the periods from the first recorded second to the last.</summary>
    public static List<ClusterPeriod> List(Report report, string site)
    {
        var values = report.Start.FirstOrDefault(cluster => cluster.Name == site)?.Values
            ?? ImmutableSortedDictionary<EventKind, string>.Empty;
        var clusters = new RecordedClusters([new(site, values)], report.BeganAt);
        var changes = report.Events.Where(change => change.Cluster == site && change.Value is not null).ToArray();
        var from = report.Seconds.At is [var first, ..] ? first : TimeAxis.Seconds(report.BeganAt);
        var end = report.Seconds.At is [.., var last] ? last + report.Seconds.Step : from;
        var periods = new List<ClusterPeriod>();
        foreach (var change in changes)
        {
            AddUntil(TimeAxis.Seconds(change.At));
            clusters.Apply(change);
        }
        AddUntil(end);
        return periods;

        void AddUntil(double at)
        {
            var (database, nodes) = (clusters.Diagnoses[site].Facts.Database, clusters.Diagnoses[site].Nodes);
            var to = Math.Max(from, at);
            periods.Add(new(from, to, database, nodes.Quorum is null ? null : nodes.Ready, nodes.Total, nodes.Quorum == true));
            from = to;
        }
    }
}
