using System.Globalization;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Live;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;
using DemoApp.Redis;

namespace DemoApp.Features.Mcp.Tools;

/// <summary>The state of a cluster, in short sentences for an assistant.</summary>
/// <param name="Testdb">The status of the cluster's own database.</param>
/// <param name="Page">The status of its shop page, which may use another cluster's database.</param>
/// <param name="TestdbFederated">The endpoints behind its service testdb-federated, or null if it has no such service.</param>
/// <param name="Unreachable">Why its Kubernetes API does not answer, or null while it does.</param>
internal sealed record ClusterResponse(
    string Name, string Testdb, DateTimeOffset TestdbSince, string Page, string? RedisEnterpriseCluster, ImmutableArray<string> Pods,
    ImmutableArray<string>? TestdbFederated, DateTimeOffset? ObservedAt, string? Unreachable, string Kubectl)
{
    /// <summary>The active network faults, each with its remedy; null if there are none or the cause is hidden.</summary>
    public ImmutableArray<string>? Faults { get; init; }

    /// <summary>Says which data has not been updated since <see cref="ObservedAt"/>, and why; null if all of it is current.</summary>
    public string? Stale { get; init; }

    public static ClusterResponse From(ClusterView view) => new(
        view.Name, DescribeDatabase(view.Database.Status, view.Database.Detail), view.Database.Since,
        $"{DescribePage(view.Route.Status)} through the service {view.Route.Service}",
        view.Rec?.State, [.. view.Pods.Select(DescribePod)], view.Federated?.Select(DescribeEndpoint).ToImmutableArray(),
        view.ObservedAt, view.Error, view.Kubectl)
    {
        Stale = view.Stale.IsEmpty ? null : StaleResource.Describe(view.Stale),
        Faults = view.Faults.IsEmpty ? null : [.. view.Faults.Select(DescribeFault)],
    };

    private static string DescribePod(PodView pod) => $"{pod.Name} {pod.Ready} {pod.Status}, {pod.Restarts} restarts, age {pod.Age}";

    private static string DescribeEndpoint(EndpointView endpoint) =>
        $"{endpoint.Target ?? endpoint.Address}: {DescribeDatabase(endpoint.Status, endpoint.Detail)}";

    private static string DescribeFault(FaultView fault)
    {
        var latency = fault.LatencyMs is { } ms ? string.Create(CultureInfo.InvariantCulture, $", adds {ms:0.#} ms") : "";
        var peers = fault.Peers.IsEmpty ? "" : $", affects replication with {string.Join(", ", fault.Peers)}";
        var note = fault.EndNote is { } text ? $" {text}" : "";
        var phase = fault.Phase == FaultPhase.Injected ? "" : $" ({fault.Phase.Name()})";
        return $"{fault.Name}{phase}: {fault.Kind}{latency}{peers}. The operation endFault ends it; repair does not.{note}";
    }

    private static string DescribePage(TestdbStatus status) => status switch
    {
        TestdbStatus.Serving => "works",
        TestdbStatus.Unknown => "unknown",
        _ => "fails",
    };

    private static string DescribeDatabase(TestdbStatus status, string? detail) => status switch
    {
        TestdbStatus.Serving => "answers",
        TestdbStatus.Unknown => $"unknown: {detail}",
        _ => detail ?? "fails",
    };
}
