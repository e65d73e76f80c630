using System.Collections.Immutable;
using DemoApp.Features.Live;
using DemoApp.Features.Reports.Model;

namespace DemoApp.Features.Reports.Events;

/// <summary>What changed between two observations of a cluster. Pure.</summary>
internal static class ClusterEvents
{
    public static IEnumerable<TimelineEvent> Between(
        string cluster, ImmutableSortedDictionary<EventKind, string> before, ImmutableSortedDictionary<EventKind, string> after,
        DateTimeOffset at)
    {
        (before, after) = (WithFaults(before), WithFaults(after));
        foreach (var (kind, value) in after)
        {
            if (before.TryGetValue(kind, out var old) && old != value)
            {
                yield return new(0, at, kind, cluster, Words(kind, old, value), value, StateOf(kind, value));
            }
        }
    }

    private static ImmutableSortedDictionary<EventKind, string> WithFaults(ImmutableSortedDictionary<EventKind, string> values) =>
        values.ContainsKey(EventKind.Faults) ? values : values.Add(EventKind.Faults, ClusterValues.None);

    public static string Words(EventKind kind, string old, string value) => kind switch
    {
        EventKind.Reach => value == "yes" ? "API server reachable" : "API server unreachable",
        EventKind.State => $"{old} → {value}",
        EventKind.Recovery => value == "true" ? "spec.clusterRecovery set to true" : "spec.clusterRecovery cleared",
        EventKind.Rec => value == ClusterValues.None ? "Redis cluster deleted" : $"Redis cluster {value}",
        EventKind.Pods => Pods(old, value),
        EventKind.Database => $"testdb {value}",
        EventKind.Endpoints =>
        $"endpoints {(value == ClusterValues.None ? "<none>" : value.Replace("\n", ", ", StringComparison.Ordinal))}",
        EventKind.Federated => value == ClusterValues.None
            ? "testdb-federated has no endpoints"
            : $"testdb-federated: {value.Replace("\n", ", ", StringComparison.Ordinal)}",
        EventKind.Faults => FaultEvents.Describe(old, value),
        EventKind.Route => $"shop routed via {value}",
        _ => value,
    };

    private static ClusterState? StateOf(EventKind kind, string value) => (kind, value) switch
    {
        (EventKind.Reach, "no") => ClusterState.Unknown,
        (EventKind.State, _) when Enum.TryParse<ClusterState>(value, out var state) => state,
        (EventKind.Database, "Serving") => ClusterState.Serving,
        (EventKind.Database, "Refused") => ClusterState.Down,
        (EventKind.Database, "Silent") => ClusterState.Silent,
        _ => null,
    };

    private static string Pods(string old, string value)
    {
        var (before, now) = (ClusterValues.LinesOf(old), ClusterValues.LinesOf(value));
        var gone = before.Select(Name).Except(now.Select(Name)).ToArray();
        var words = now.Except(before);
        return string.Join("; ", gone.Length > 0 ? words.Prepend($"{string.Join(" and ", gone)} deleted") : words);
    }

    private static string Name(string line) => line.Split(' ')[0];
}
