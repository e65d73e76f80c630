using System.Collections.Immutable;
using DemoApp.Features.Live;
using DemoApp.Redis;

namespace DemoApp.Features.Mcp.Tools;

/// <summary>A cluster as an assistant reads it.</summary>
/// <param name="Testdb">Its own database.</param>
/// <param name="Page">Its shop page, which may use another cluster's database.</param>
/// <param name="TestdbFederated">The endpoints behind its service testdb-federated; null: there is no such service.</param>
/// <param name="Unreachable">Why its Kubernetes API does not answer; null while it does.</param>
internal sealed record ClusterResponse(
    string Name, string Testdb, DateTimeOffset TestdbSince, string Page, string? RedisEnterpriseCluster, ImmutableArray<string> Pods,
    ImmutableArray<string>? TestdbFederated, DateTimeOffset? ObservedAt, string? Unreachable, string Kubectl)
{
    public static ClusterResponse Of(ClusterView seen) => new(
        seen.Name, Words(seen.Database.Status, seen.Database.Detail), seen.Database.Since,
        $"{(seen.Route.Status == TestdbStatus.Serving ? "works" : seen.Route.Status == TestdbStatus.Unknown ? "unknown" : "fails")} through the service {seen.Route.Service}",
        seen.Rec?.State, [.. seen.Pods.Select(pod => $"{pod.Name} {pod.Ready} {pod.Status}, {pod.Restarts} restarts, age {pod.Age}")],
        seen.Federated is { } behind ? [.. behind.Select(one => $"{one.Target ?? one.Address}: {Words(one.Status, one.Detail)}")] : null,
        seen.ObservedAt, seen.Error, seen.Kubectl);

    /// <param name="detail">Ends a sentence about it; null while it answers.</param>
    private static string Words(TestdbStatus status, string? detail) => status switch
    {
        TestdbStatus.Serving => "answers",
        TestdbStatus.Unknown => $"unknown: {detail}",
        _ => detail ?? "fails",
    };
}
