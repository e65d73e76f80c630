using System.Net;
using DemoApp.Lab.Controllers.Services.Slices;
using k8s;
using k8s.Models;

namespace DemoApp.Lab.Controllers.Services;

internal static class EndpointsWrites
{
    /// <summary>
    /// Creates the object, or replaces the version it was made from. Overtaken by another writer it does nothing: that writer's
    /// change is seen in its turn, and planned from.
    /// </summary>
    public static Task WriteAsync(this IKubernetes client, V1Endpoints wanted, CancellationToken cancellationToken)
    {
        var (name, ns) = (wanted.Metadata.Name, wanted.Metadata.NamespaceProperty);
        Task write = wanted.Metadata.ResourceVersion is null
            ? client.CoreV1.CreateNamespacedEndpointsAsync(wanted, ns, cancellationToken: cancellationToken)
            : client.CoreV1.ReplaceNamespacedEndpointsAsync(wanted, name, ns, cancellationToken: cancellationToken);
        return write.Unless(HttpStatusCode.Conflict);
    }

    public static async Task WriteAsync(this IKubernetes client, SlicePlan plan, string? ns, CancellationToken cancellationToken)
    {
        var discovery = client.DiscoveryV1;
        foreach (var slice in plan.Create)
        {
            await discovery.CreateNamespacedEndpointSliceAsync(slice, ns, cancellationToken: cancellationToken);
        }

        foreach (var slice in plan.Update)
        {
            await discovery.ReplaceNamespacedEndpointSliceAsync(slice, slice.Metadata.Name, ns, cancellationToken: cancellationToken)
                .Unless(HttpStatusCode.Conflict);
        }

        foreach (var slice in plan.Delete)
        {
            await discovery.DeleteNamespacedEndpointSliceAsync(slice.Metadata.Name, ns, cancellationToken: cancellationToken)
                .Unless(HttpStatusCode.NotFound);
        }
    }
}
