using DemoApp.Lab.Controllers.Federation;
using DemoApp.Lab.Controllers.Services;
using DemoApp.Lab.Controllers.Watching;
using k8s.Models;

namespace DemoApp.Lab.Controllers.Meshes;

/// <summary>
/// Simulates Cilium Cluster Mesh. A service annotated as global also routes to the pods of the global services with the same name in other
/// clusters. Its Kubernetes endpoints still list only local pods.
/// </summary>
internal sealed class CiliumMesh(Informers informers, PeerClusters others) : IServiceMesh
{
    public const string GlobalAnnotation = "service.cilium.io/global";

    /// <summary>With "false", a global service uses the pods of other clusters but does not share its own.</summary>
    public const string SharedAnnotation = "service.cilium.io/shared";

    public event Action? Changed
    {
        add => others.Changed += value;
        remove => others.Changed -= value;
    }

    public Task RunAsync(CancellationToken cancellationToken) => others.RunAsync(cancellationToken);

    public IEnumerable<ServiceRoute> ExtendRoutes(IReadOnlyList<ServiceRoute> own) => own.Select(
        route => IsGlobal(informers.Services.Find(route.Service))
            ? route.WithBackends(others.Views.SelectMany(other => SharedBackends(other.View, route))) : route);

    private static IEnumerable<(string Ip, int Port)> SharedBackends(ClusterView other, ServiceRoute route) =>
        other.Services.GetValueOrDefault(route.Service) is { } service && IsGlobal(service)
            && service.Metadata.Annotations.ValueOf(SharedAnnotation) != "false"
            ? ReadyAddresses.Find(other, route.Service, route.PortName) : [];

    private static bool IsGlobal(V1Service? service) => service?.Metadata.Annotations.ValueOf(GlobalAnnotation) == "true";
}
