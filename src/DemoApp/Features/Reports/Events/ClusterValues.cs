using System.Collections.Immutable;
using System.Globalization;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Live;
using DemoApp.Features.Reports.Model;
using DemoApp.Redis;

namespace DemoApp.Features.Reports.Events;

/// <summary>A cluster as a text for each kind of event: what a timeline compares, keeps and replays.</summary>
internal static class ClusterValues
{
    public const string None = "none";

    public const string NoState = "no state yet";

    public static ClusterStart Record(ClusterView cluster) =>
        new(cluster.Name, Of(cluster)) { Facts = RecordedFacts.From(cluster.Diagnosis.Facts) };

    public static ImmutableSortedDictionary<EventKind, string> Of(ClusterView cluster) => new Dictionary<EventKind, string>
    {
        [EventKind.Reach] = cluster switch { { Kubernetes: false } => None, { Connected: true } => "yes", _ => "no" },
        [EventKind.State] = StateOf(cluster.Diagnosis).ToString(),
        [EventKind.Recovery] = cluster.Rec?.ClusterRecovery == true ? "true" : "false",
        [EventKind.Rec] = cluster.Rec is { } rec ? rec.State ?? NoState : None,
        [EventKind.Pods] = Lines(cluster.Pods.Select(pod => $"{pod.Name} {pod.Ready} {pod.Status}")),
        [EventKind.Database] = cluster.Database.Status.ToString(),
        [EventKind.Endpoints] = Lines(cluster.Database.Endpoints),
        [EventKind.Federated] = cluster.Federated is { } behind
        ? Lines(behind.Select(one => $"{one.Target ?? one.Address} {one.Status}")) : None,
        [EventKind.Route] = cluster.Route.Service,
        [EventKind.Faults] = FaultEvents.ToValue(cluster.Faults),
    }.ToImmutableSortedDictionary();

    /// <summary>The lines of a value that is a list.</summary>
    public static string[] LinesOf(string value) => value == None ? [] : value.Split('\n');

    private static ClusterState StateOf(ClusterDiagnosis cluster) => cluster switch
    {
        { InRecovery: true, Facts.IsCurrent: true } => ClusterState.Recovering,
        { Facts.Database: TestdbStatus.Serving } => ClusterState.Serving,
        { Facts.Database: TestdbStatus.Refused } => ClusterState.Down,
        { Facts.Database: TestdbStatus.Silent } => ClusterState.Silent,
        _ => ClusterState.Unknown,
    };

    private static string Lines(IEnumerable<string> lines) => string.Join('\n', lines) is { Length: > 0 } text ? text : None;
}
