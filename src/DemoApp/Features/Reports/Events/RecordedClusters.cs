using System.Collections.Immutable;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Reports.Model;
using DemoApp.Features.Reports.Runs;
using DemoApp.Redis;

namespace DemoApp.Features.Reports.Events;

/// <summary>Replays recorded events through the same diagnosis that live clusters get.</summary>
internal sealed class RecordedClusters
{
    private const int MinNodes = 3;

    private static readonly TestdbStatus[] BestFirst = [TestdbStatus.Serving, TestdbStatus.Silent, TestdbStatus.Refused];

    private readonly Dictionary<string, ImmutableSortedDictionary<EventKind, string>> values;
    private readonly Dictionary<string, ClusterDiagnosis> diagnoses = [];

    public RecordedClusters(IEnumerable<ClusterStart> start, DateTimeOffset at)
    {
        values = start.DistinctBy(cluster => cluster.Name).ToDictionary(cluster => cluster.Name, cluster => cluster.Values);
        foreach (var name in values.Keys)
        {
            Diagnose(name, at);
        }
    }

    /// <summary>Returns the clusters at the start of a run. One that is failing then has an incident, and is not merely starting.</summary>
    public static RecordedClusters AtStartOf(Report report)
    {
        var clusters = new RecordedClusters(report.Start, report.BeganAt);
        foreach (var (name, cluster) in clusters.diagnoses.ToArray())
        {
            clusters.diagnoses[name] = cluster.Resume(ClusterIncident.Begin(cluster.Facts, report.BeganAt), report.BeganAt);
        }
        return clusters;
    }

    public static RecordedClusters AtEndOf(Report report)
    {
        var clusters = AtStartOf(report);
        foreach (var change in report.Events)
        {
            clusters.Apply(change);
        }
        return clusters;
    }

    public IReadOnlyDictionary<string, ClusterDiagnosis> Diagnoses => diagnoses;

    public ImmutableArray<ClusterStart> Current => [.. values.Keys.Select(name => this[name])];

    public ClusterStart this[string name] => new(name, values[name])
    {
        Diagnosis = diagnoses[name],
        Health = Projections.HealthOf(diagnoses[name]),
        Lesson = Projections.LessonOf(diagnoses[name]),
    };

    /// <returns>The clusters that were diagnosed again. A shop on the route group depends on the other clusters too.</returns>
    public string[] Apply(TimelineEvent change)
    {
        if (change is not { Cluster: { } cluster, Value: { } value, Kind: not (EventKind.Attendees or EventKind.Finding) }
            || !values.TryGetValue(cluster, out var before))
        {
            return [];
        }

        values[cluster] = before.SetItem(change.Kind, value);
        var affected = values.Keys.Where(name => name == cluster || diagnoses[name].Facts.Route == TestdbRoute.Group).ToArray();
        foreach (var name in affected)
        {
            Diagnose(name, change.At);
        }

        return affected;
    }

    private void Diagnose(string name, DateTimeOffset at)
    {
        var (recorded, previous) = (values[name], diagnoses.GetValueOrDefault(name));
        var route = recorded.GetValueOrDefault(EventKind.Route) ?? TestdbRoute.Own;
        var federated = recorded.GetValueOrDefault(EventKind.Federated) ?? ClusterValues.None;
        var faults = FaultEvents.Parse(recorded.GetValueOrDefault(EventKind.Faults));
        var database = ClusterValues.DatabaseOf(recorded);
        // The status of a route is not recorded. It serves while one of its databases does.
        var behindRoute = route switch
        {
            TestdbRoute.Own => [database],
            TestdbRoute.Group => values.Values.Select(ClusterValues.DatabaseOf),
            _ => ClusterValues.Rows(federated).Select(row => ClusterValues.ParseStatus(row[^1])),
        };
        var facts = new ClusterFacts(
            name, ClusterValues.RecOf(name, recorded), FindQuorum(recorded, previous), database, route,
            BestFirst.FirstOrDefault(behindRoute.Contains))
        {
            HasKubernetes = recorded.GetValueOrDefault(EventKind.Reach) != ClusterValues.None,
            IsCurrent = recorded.GetValueOrDefault(EventKind.Reach) != "no",
            ArePodsVisible = recorded.GetValueOrDefault(EventKind.Reach) != "no",
            IsFederated = federated != ClusterValues.None,
            Faults = [.. faults.Select(fault => fault.Kind)],
            IsBlocked = faults.Any(fault => fault.Blocks),
        };
        diagnoses[name] = ClusterDiagnosis.Next(previous, facts, at);
    }

    /// <summary>The size of a cluster is not recorded. It is odd, at least three, and shrinks only while the cluster is healthy.</summary>
    private static Quorum FindQuorum(ImmutableSortedDictionary<EventKind, string> recorded, ClusterDiagnosis? previous)
    {
        var pods = ClusterValues.PodsOf(recorded).Where(pod => pod.IsNode).ToImmutableArray();
        var sizeBefore = previous?.Nodes.Total ?? 0;
        if (pods.IsEmpty)
        {
            return new(sizeBefore, pods);
        }

        var slots = pods.Max(pod => ClusterValues.OrdinalOf(pod.Name) ?? 0) + 1;
        var size = Math.Max(MinNodes, int.IsOddInteger(slots) ? slots : slots + 1);
        var isUp = ClusterValues.DatabaseOf(recorded) == TestdbStatus.Serving
            && ClusterValues.RecOf("", recorded) is { IsUp: true, IsRecovering: false };
        return new(isUp ? size : Math.Max(size, sizeBefore), pods);
    }
}
