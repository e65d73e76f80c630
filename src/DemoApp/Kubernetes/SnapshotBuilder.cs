using System.Collections.Immutable;
using System.Globalization;
using System.Net;
using System.Text.Json;
using DemoApp.Kubernetes.Chaos;
using DemoApp.Kubernetes.Federation;

namespace DemoApp.Kubernetes;

/// <summary>Tables of an API server → what is shown. Pure.</summary>
internal static class SnapshotBuilder
{
    private const string NodeRole = "node";

    public static ClusterSnapshot Build(ClusterSnapshot before, ClusterConfig config, ClusterTables seen) => before with
    {
        Rec = seen.Recs.Rows.GetValueOrDefault(config.Rec) is { } row ? Rec(row) : null,
        RecTable = Table(seen.Recs),
        Pods = [.. seen.Pods.Rows.Values.OrderBy(p => IsNode(p) ? 0 : 1).ThenBy(p => p.Name, StringComparer.Ordinal).Take(PlainText.Most).Select(
            p => Pod(seen.Pods, p))],
        Endpoints = [.. (ServiceEndpoints.Of(config.Service, seen.Slices, seen.Endpoints) ?? []).Where(endpoint => endpoint.Ready).Select(
            endpoint => endpoint.Address)],
        Federated = FederatedStatus.EndpointsOf(config, seen),
        IsFederatedByOthers = FederatedStatus.IsOfOthers(seen),
        OwnsFederatedService = FederatedStatus.IsOwn(seen),
        FederatedUid = seen.Federated.Rows.Values.Select(service => KubernetesRow.Text(service.Object, "metadata", "uid")).FirstOrDefault(),
        IsMeshed = FederatedStatus.IsMeshed(config, seen),
        Federations = seen.Federations,
        Chaos = ChaosSnapshot.From(config, seen),
        ReplicationAddress = config.ReplicationAddress,
        Route = seen.Routes.Version.Length == 0 ? before.Route : Route(seen.Routes) ?? ClusterConfig.Own,
        Databases = DatabaseSnapshot.ReadAll(config.Rec, seen.Databases, seen.ActiveActive),
    };

    public static TableSnapshot Table(KubernetesTable table)
    {
        var shown = table.Columns.Select((c, i) => (c, i)).Where(c => c.c.Priority == 0).Take(PlainText.Most).ToImmutableArray();
        return new(
            [.. shown.Select(c => PlainText.Of(c.c.Name.ToUpperInvariant()))],
            [.. table.Rows.Values.Take(PlainText.Most).Select(
                r => shown.Select(c => c.i < r.Cells.Length ? PlainText.Of(r.Cells[c.i]) : "").ToImmutableArray())]);
    }

    private static RecSnapshot Rec(KubernetesRow row) => new(
        row.Name,
        Plain(KubernetesRow.Text(row.Object, "status", "state")),
        Plain(KubernetesRow.Text(row.Object, "status", "specStatus")),
        KubernetesRow.Find(row.Object, "spec", "clusterRecovery") is { ValueKind: JsonValueKind.True })
    {
        CreatedAt = CreatedAt(row),
        Generation = Number(row.Object, "metadata", "generation"),
        Nodes = (int?)Number(row.Object, "spec", "nodes"),
        IsPersistent = KubernetesRow.Find(row.Object, "spec", "persistentSpec", "enabled") is not { ValueKind: JsonValueKind.False },
        License = Plain(KubernetesRow.Text(row.Object, "status", "licenseStatus", "licenseState")),
    };

    private static long? Number(JsonElement obj, params ReadOnlySpan<string> path) =>
        KubernetesRow.Find(obj, path) is { ValueKind: JsonValueKind.Number } number && number.TryGetInt64(out var value) ? value : null;

    private static PodSnapshot Pod(KubernetesTable table, KubernetesRow row) => new(
        row.Name, Cell(table, row, "Ready"), Cell(table, row, "Status"), Cell(table, row, "Restarts"), Cell(table, row, "Age"),
        CreatedAt(row))
    {
        Uid = KubernetesRow.Text(row.Object, "metadata", "uid"),
        IsNode = IsNode(row),
        IsDeleting = KubernetesRow.Text(row.Object, "metadata", "deletionTimestamp") is not null,
        Finalizers =
        [
            .. KubernetesRow.Items(row.Object, "metadata", "finalizers").Take(PlainText.Most)
                .Select(finalizer => PlainText.Of(KubernetesRow.Text(finalizer) ?? "")),
        ],
        UnreadySince = UnreadySince(row),
        Addresses =
        [
            .. KubernetesRow.Items(row.Object, "status", "podIPs").Select(entry => KubernetesRow.Text(entry, "ip"))
                .Append(KubernetesRow.Text(row.Object, "status", "podIP"))
                .Select(text => IPAddress.TryParse(text, out var address) ? address : null).OfType<IPAddress>(),
        ],
    };

    /// <summary>A pod that was never scheduled has no Ready condition, and has been unready since its creation.</summary>
    private static DateTimeOffset? UnreadySince(KubernetesRow pod)
    {
        var ready = KubernetesRow.Find(pod.Object, "status", "conditions") is { ValueKind: JsonValueKind.Array } conditions
            ? conditions.EnumerateArray().FirstOrDefault(condition => KubernetesRow.Text(condition, "type") == "Ready") : default;
        return KubernetesRow.Text(ready, "status") switch
        {
            null => KubernetesRow.Text(pod.Object, "status", "phase") == "Pending" ? CreatedAt(pod) : null,
            "True" => null,
            _ => Time(ready, "lastTransitionTime"),
        };
    }

    private static DateTimeOffset? CreatedAt(KubernetesRow row) => Time(row.Object, "metadata", "creationTimestamp");

    private static DateTimeOffset? Time(JsonElement obj, params ReadOnlySpan<string> path) =>
        DateTimeOffset.TryParse(KubernetesRow.Text(obj, path), CultureInfo.InvariantCulture, out var time) ? time : null;

    private static string? Route(KubernetesTable routes) => routes.Rows.GetValueOrDefault(ClusterConfig.RouteMap) is { } row
        ? Plain(KubernetesRow.Text(row.Object, "data", ClusterConfig.RouteKey))
        : null;

    private static string Cell(KubernetesTable table, KubernetesRow row, string column) => PlainText.Of(row.Of(table, column));

    private static string? Plain(string? text) => text is null ? null : PlainText.Of(text);

    private static bool IsNode(KubernetesRow row) => KubernetesRow.Text(row.Object, "metadata", "labels", "redis.io/role") == NodeRole;
}
