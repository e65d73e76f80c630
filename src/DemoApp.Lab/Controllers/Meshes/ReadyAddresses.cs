using DemoApp.Lab.Controllers.Federation;
using DemoApp.Lab.Controllers.Services;
using k8s.Models;

namespace DemoApp.Lab.Controllers.Meshes;

/// <summary>Finds the addresses of the ready pods behind a service in one cluster.</summary>
internal static class ReadyAddresses
{
    /// <param name="port">The port's name, because its number may differ between clusters.</param>
    public static IEnumerable<(string Ip, int Port)> Find(ClusterView view, string service, string? port) =>
        from subset in view.Endpoints.GetValueOrDefault(service)?.Subsets ?? []
        from endpointPort in subset.Ports ?? []
        where (endpointPort.Name ?? "") == (port ?? "") && BackingPods.Protocol(endpointPort.Protocol) == "TCP"
        from address in subset.Addresses ?? []
        select (address.Ip, endpointPort.Port);

    public static ServiceRoute WithBackends(this ServiceRoute route, IEnumerable<(string Ip, int Port)> backends) =>
        route with { Backends = [.. route.Backends.Concat(backends).Distinct()] };
}
