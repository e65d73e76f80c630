using DemoApp.Kubernetes.Chaos;
using DemoApp.Kubernetes.Federation;

namespace DemoApp.Kubernetes;

/// <summary>
/// What an operation may do to one cluster. Each command returns once the API server has accepted it, and the watches see what comes of
/// it. One that fails throws <see cref="ApiAnswerException"/> with the reason, and one that returns false found nothing to do.
/// </summary>
internal sealed class ClusterCommands(ApiCalls calls, ConfigMaps maps)
{
    public RecCommands Rec { get; } = new(calls);

    public PodCommands Pods { get; } = new(calls);

    public RecEvents Events { get; } = new(calls);

    public FederationCommands Federation { get; } = new(calls);

    public ChaosCommands Chaos { get; } = new(calls);

    public DrillCommands Drill { get; } = new(calls);

    public HandoutReader Handout { get; } = new(calls);

    /// <summary>Names the service that the cluster's shop is to go through.</summary>
    public Task SetRouteAsync(string service, CancellationToken ct) =>
        maps.PutAsync(new(ClusterConfig.RouteMap, [new(ClusterConfig.RouteKey, service)]) { Subject = $"the route {service}" }, ct);
}
