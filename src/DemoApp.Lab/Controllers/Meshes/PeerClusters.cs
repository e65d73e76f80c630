using System.Collections.Concurrent;
using DemoApp.Lab.Controllers.Federation;
using k8s;

namespace DemoApp.Lab.Controllers.Meshes;

/// <summary>Watches the services and endpoints of the other clusters. The last known state stays while a cluster is unreachable.</summary>
/// <param name="local">The cluster that watches.</param>
/// <param name="kubeconfigs">The kubeconfig of each other cluster, by its name.</param>
internal sealed class PeerClusters(ClusterContext local, IReadOnlyDictionary<string, string> kubeconfigs)
{
    private readonly ConcurrentDictionary<string, ClusterView> views = new(StringComparer.Ordinal);
    private readonly ConcurrentBag<Kubernetes> clients = [];

    public event Action? Changed;

    /// <summary>The clusters that have answered at least once, sorted by name.</summary>
    public IEnumerable<(string Name, ClusterView View)> Views =>
        views.OrderBy(one => one.Key, StringComparer.Ordinal).Select(one => (one.Key, one.Value));

    public IEnumerable<string> Names => kubeconfigs.Keys;

    /// <summary>Creates a client for further watches. It is disposed when <see cref="RunAsync"/> ends.</summary>
    public IKubernetes Connect(string name)
    {
        var client = CreateClient(name);
        clients.Add(client);
        return client;
    }

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var connections = kubeconfigs.Keys.Select(
            name => new RemoteConnection(CreateClient(name), local, view => Update(name, view))).ToArray();
        await Task.Delay(Timeout.InfiniteTimeSpan, local.Time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        foreach (var connection in connections)
        {
            await connection.DisposeAsync();
        }
        foreach (var client in clients)
        {
            client.Dispose();
        }
    }

    private Kubernetes CreateClient(string name) => RemoteKubeconfig.Parse(kubeconfigs[name]).CreateClient();

    private void Update(string name, ClusterView view)
    {
        views[name] = view;
        Changed?.Invoke();
    }
}
