using System.Collections.Immutable;
using System.Globalization;
using DemoApp.Features.Live;
using DemoApp.Features.Reports.Model;
using DemoApp.Kubernetes;
using DemoApp.Redis;

namespace DemoApp.Features.Reports.Events;

/// <summary>A cluster as a text for each kind of event: what a timeline compares, keeps and replays.</summary>
internal static class ClusterValues
{
    public const string None = "none";

    private const string NoState = "no state yet";

    public static ImmutableSortedDictionary<EventKind, string> Of(ClusterView cluster) => new Dictionary<EventKind, string>
    {
        [EventKind.Reach] = cluster switch { { Kubernetes: false } => None, { Connected: true } => "yes", _ => "no" },
        [EventKind.State] = cluster.State.ToString(),
        [EventKind.Recovery] = cluster.Rec?.ClusterRecovery == true ? "true" : "false",
        [EventKind.Rec] = cluster.Rec is { } rec ? rec.State ?? NoState : None,
        [EventKind.Pods] = Lines(cluster.Pods.Select(pod => $"{pod.Name} {pod.Ready} {pod.Status}")),
        [EventKind.Database] = cluster.Database.Status.ToString(),
        [EventKind.Endpoints] = Lines(cluster.Database.Endpoints),
        [EventKind.Federated] = cluster.Federated is { } behind
        ? Lines(behind.Select(one => $"{one.Target ?? one.Address} {one.Status}")) : None,
        [EventKind.Route] = cluster.Route.Service,
        [EventKind.Faults] = FaultEvents.ToValue(cluster.Faults),
    }
    // Earlier releases cannot read a report that has the key Faults, so it is stored only while there is a fault.
    .Where(value => value is not { Key: EventKind.Faults, Value: None }).ToImmutableSortedDictionary();

    /// <summary>The lines of a value that is a list.</summary>
    public static string[] LinesOf(string value) => value == None ? [] : value.Split('\n');

    /// <summary>The cells of each line of a value that is a table.</summary>
    public static IEnumerable<string[]> Rows(string value) => LinesOf(value).Select(line => line.Split(' '));

    /// <summary>Labels are not recorded. Only database pods belong to a StatefulSet, so only their names end in an ordinal.</summary>
    public static IEnumerable<PodSnapshot> PodsOf(IReadOnlyDictionary<EventKind, string>? values) =>
        Rows(values?.GetValueOrDefault(EventKind.Pods) ?? None).Where(row => row.Length > 2)
            .Select(row => new PodSnapshot(row[0], row[1], row[2], "", "", null) { IsNode = OrdinalOf(row[0]) is not null });

    public static int? OrdinalOf(string pod) =>
        pod.Split('-')[^1] is { Length: <= 2 } suffix && int.TryParse(suffix, CultureInfo.InvariantCulture, out var ordinal)
            ? ordinal : null;

    public static RecSnapshot? RecOf(string name, IReadOnlyDictionary<EventKind, string>? values)
    {
        if (values is null || !values.TryGetValue(EventKind.Rec, out var state) || state == None)
        {
            return null;
        }

        return new(name, state == NoState ? null : state, null, values.GetValueOrDefault(EventKind.Recovery) == "true");
    }

    public static TestdbStatus DatabaseOf(IReadOnlyDictionary<EventKind, string>? values) =>
        ParseStatus(values?.GetValueOrDefault(EventKind.Database));

    public static TestdbStatus ParseStatus(string? text) =>
        Enum.TryParse<TestdbStatus>(text, out var status) ? status : TestdbStatus.Unknown;

    private static string Lines(IEnumerable<string> lines) => string.Join('\n', lines) is { Length: > 0 } text ? text : None;
}
