using System.Collections.Immutable;
using DemoApp.Features.Reports.Model;

namespace DemoApp.Features.Reports.Events;

/// <summary>What changed between two observations of a cluster. Pure.</summary>
internal static class ClusterEvents
{
    /// <summary>Every event of one observation has its facts, because a hidden cause removes some of the events.</summary>
    public static IEnumerable<TimelineEvent> Between(ClusterStart before, ClusterStart after, DateTimeOffset at)
    {
        var events = Between(after.Name, before.Values, after.Values, at).ToList();
        // Some facts have no kind of event, such as a route's status.
        if (events.Count == 0 && !after.Facts!.IsSameAs(before.Facts!))
        {
            var state = after.Values[EventKind.State];
            events.Add(new(0, at, EventKind.State, after.Name, $"still {state}", state));
        }
        return events.Select(change => change with { Facts = new Dictionary<string, RecordedFacts> { [after.Name] = after.Facts! } });
    }

    /// <summary>Returns whether it is the event "still STATE", which tells a reader nothing.</summary>
    public static bool OnlyCarriesFacts(TimelineEvent change) => change is { Kind: EventKind.State, State: null };

    public static IEnumerable<TimelineEvent> Between(
        string cluster, ImmutableSortedDictionary<EventKind, string> before, ImmutableSortedDictionary<EventKind, string> after,
        DateTimeOffset at)
    {
        foreach (var (kind, value) in after)
        {
            // A stored report may lack a kind that had no value.
            var old = before.GetValueOrDefault(kind, ClusterValues.None);
            if (old != value)
            {
                yield return new(0, at, kind, cluster, Words(kind, old, value), value, StateOf(kind, value));
            }
        }
    }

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
