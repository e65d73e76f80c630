using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Model;
using DemoApp.Redis;
using DemoApp.Redis.Probing;

namespace DemoApp.Features.Room.Experiments;

/// <summary>The clusters of the one silent and the one serving database behind a federated Service.</summary>
internal sealed record FederatedDatabases(string Silent, string Serving)
{
    /// <returns>Null if the probes have seen anything else, because a result then does not tell which database it came from.</returns>
    public static FederatedDatabases? Find(string cluster, ObservedState world, IReadOnlyList<EndpointHealth> probed)
    {
        var endpoints =
            from endpoint in world.Cluster(cluster).Federated ?? []
            where endpoint.Ready
            let owners = world.Clusters.Where(other => other.Endpoints.Contains(endpoint.Address)).ToArray()
            let status = EndpointView.Of(endpoint, probed, world.Clusters, site => world.Health(site)!).Status
            select (Cluster: owners is [var owner] ? owner.Name : null, Status: status);
        var databases = endpoints.Distinct().ToArray();
        var silent = databases.FirstOrDefault(database => database.Status == TestdbStatus.Silent).Cluster;
        var serving = databases.FirstOrDefault(database => database.Status == TestdbStatus.Serving).Cluster;
        if (databases.Length != 2 || silent is null || serving is null || silent == serving)
        {
            return null;
        }
        return new(silent, serving);
    }
}
