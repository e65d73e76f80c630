using DemoApp.Lab.Controllers.Meshes;
using DemoApp.Lab.Controllers.Watching;
using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.Controllers.Services;

/// <summary>What kube-proxy's control loop does: the EndpointSlices of each service become the backends of its address.</summary>
/// <param name="cluster">The cluster.</param>
/// <param name="informers">Of the cluster.</param>
/// <param name="proxy">Has the addresses.</param>
/// <param name="mesh">Leads to other clusters as well; null: nothing does.</param>
internal sealed class ServiceProxyController(ClusterContext cluster, Informers informers, IServiceProxy proxy, IServiceMesh? mesh = null)
{
    private readonly ReconcileLoop loop = new("service proxy", cluster.Time, cluster.Loggers.CreateLogger<ReconcileLoop>());

    public Task RunAsync(CancellationToken cancellationToken)
    {
        if (mesh is not null)
        {
            mesh.Changed += loop.Wake;
        }
        return loop.RunAsync([informers.Services, informers.EndpointSlices], ReconcileAsync, cancellationToken);
    }

    private Task ReconcileAsync(CancellationToken cancellationToken)
    {
        var slices = informers.EndpointSlices.Current.Values.ToArray();
        ServiceRoute[] routes = [.. informers.Services.Current.Values.SelectMany(service => ServiceRoutes.Of(service, slices))];
        proxy.Program([.. mesh?.ExtendRoutes(routes) ?? routes]);
        return Task.CompletedTask;
    }
}
