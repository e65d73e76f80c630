using System.Collections.Immutable;
using System.Text.Json;

namespace DemoApp.Kubernetes;

/// <summary>Reads a service's addresses from its EndpointSlices, or from its Endpoints if it has no slices.</summary>
internal static class ServiceEndpoints
{
    private const string ServiceLabel = "kubernetes.io/service-name";

    /// <returns>Null if the service has neither.</returns>
    public static ImmutableArray<EndpointSnapshot>? Of(string service, KubernetesTable slices, KubernetesTable endpoints)
    {
        return Labelled(ServiceLabel, service, slices).Any() ? OfSlices(ServiceLabel, service, slices)
            : endpoints.Rows.TryGetValue(service, out var row) ? [.. OfEndpoints(row.Object).Take(PlainText.Most)] : null;
    }

    /// <summary>Returns the addresses in the slices whose label names the service.</summary>
    public static ImmutableArray<EndpointSnapshot> OfSlices(string label, string service, KubernetesTable slices) =>
        [.. Labelled(label, service, slices).SelectMany(slice => OfSlice(slice.Object)).Distinct().Take(PlainText.Most)];

    private static IEnumerable<KubernetesRow> Labelled(string label, string service, KubernetesTable slices) =>
        slices.Rows.Values.Where(slice => KubernetesRow.Text(slice.Object, "metadata", "labels", label) == service);

    private static IEnumerable<EndpointSnapshot> OfSlice(JsonElement slice) =>
        from endpoint in Items(slice, "endpoints")
        // An endpoint without a ready condition counts as ready.
        let ready = KubernetesRow.Find(endpoint, "conditions", "ready") is not { ValueKind: JsonValueKind.False }
        from address in Items(endpoint, "addresses")
        from port in Ports(slice)
        select Snapshot(address.GetString(), port, endpoint, ready);

    private static IEnumerable<EndpointSnapshot> OfEndpoints(JsonElement endpoints) =>
        from subset in Items(endpoints, "subsets")
        from list in new[] { (Name: "addresses", Ready: true), (Name: "notReadyAddresses", Ready: false) }
        from address in Items(subset, list.Name)
        from port in Ports(subset)
        select Snapshot(KubernetesRow.Text(address, "ip"), port, address, list.Ready);

    private static EndpointSnapshot Snapshot(string? address, int port, JsonElement of, bool ready)
    {
        var host = address?.Contains(':', StringComparison.Ordinal) == true ? $"[{address}]" : address;
        var target = KubernetesRow.Text(of, "targetRef", "name");
        return new(PlainText.Of($"{host}:{port}"), target is null ? null : PlainText.Of(target), ready);
    }

    private static IEnumerable<int> Ports(JsonElement of) =>
        Items(of, "ports").Select(port => KubernetesRow.Find(port, "port")).Where(port => port is { ValueKind: JsonValueKind.Number })
            .Select(port => port!.Value.GetInt32());

    private static IEnumerable<JsonElement> Items(JsonElement of, string name) =>
        KubernetesRow.Find(of, name) is { ValueKind: JsonValueKind.Array } items ? items.EnumerateArray() : [];
}
