using System.Collections.Immutable;
using System.Text.Json;

namespace DemoApp.Kubernetes.Federation;

/// <summary>
/// Detects a cluster's federation products through API discovery, which every account may use. It polls, because a product may be installed
/// at any time. It also watches the ServiceImport of Multi-Cluster Services, and the Service that Linkerd names after the database's.
/// </summary>
/// <param name="gate">Discovery changes only under this lock, as a <see cref="TableWatch"/> does.</param>
internal sealed class FederationWatch(ClusterConfig config, ApiReader api, TimeProvider time, Lock gate, Action changed)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(5);

    /// <summary>Polling slows down once the same products were found twice. A cluster without any may still be starting.</summary>
    private static readonly TimeSpan SettledInterval = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(10);

    /// <summary>This is shorter, because a presenter is waiting for a plan.</summary>
    private static readonly TimeSpan RefreshTimeout = TimeSpan.FromSeconds(3);

    /// <summary>A group counts only if it has the given resource, because open-source Calico serves the same groups.</summary>
    private static readonly (FederationProduct Product, string Group, string Resource)[] Markers =
    [
        (FederationProduct.Calico, "projectcalico.org", "remoteclusterconfigurations"),
        (FederationProduct.Calico, "crd.projectcalico.org", "remoteclusterconfigurations"),
        (FederationProduct.MultiClusterServices, "multicluster.x-k8s.io", "serviceexports"),
        (FederationProduct.MultiClusterServices, "net.gke.io", "serviceexports"),
        (FederationProduct.Linkerd, "multicluster.linkerd.io", "links"),
        (FederationProduct.Cilium, "cilium.io", "ciliumnodes"),
    ];

    private volatile Discovery? discovery;
    private volatile Import? import;
    private volatile TableWatch? mirror;

    /// <summary>The detected products; null until discovery has succeeded.</summary>
    public ImmutableArray<FederationApi>? Found => discovery?.Found;

    /// <summary>Whether the server has responded to discovery, even with an error.</summary>
    public bool IsAnswered => discovery is not null;

    /// <summary>The ServiceImport of testdb, where there is one.</summary>
    public KubernetesTable Imports => import?.Watch.Current ?? KubernetesTable.Empty;

    /// <summary>Linkerd's federated Service, where its name is not testdb-federated.</summary>
    public KubernetesTable Mirror => mirror?.Current is { } table && table.Rows.Values.All(row => ManagedByLabel.IsMirrored(row.Object))
        ? table : KubernetesTable.Empty;

    public async Task RunAsync(CancellationToken ct)
    {
        var following = Task.CompletedTask;
        (import, mirror) = (null, null);
        while (!ct.IsCancellationRequested)
        {
            var pause = PollInterval;
            try
            {
                using var limit = new CancellationTokenSource(RequestTimeout, time);
                using var either = CancellationTokenSource.CreateLinkedTokenSource(ct, limit.Token);
                pause = Publish(await FindAsync(either.Token)) || Found is not { IsEmpty: false } ? PollInterval : SettledInterval;
            }
            catch (ApiAnswerException)
            {
                Publish(Found);
            }
            catch (Exception e) when (e is not OutOfMemoryException)
            {
                // The cluster's probe reports the error, so this loop only retries.
                pause = RetryInterval;
            }
            if (Found?.FirstOrDefault(one => one.Product == FederationProduct.MultiClusterServices) is { } exports && exports != import?.Api)
            {
                var watch = new TableWatch(api, ImportsOf(exports), time, gate, changed);
                import = new(exports, watch);
                following = Task.WhenAll(following, watch.RunAsync(ct));
            }
            if (mirror is null && config.Service != ClusterConfig.Own
                && Found?.Any(one => one.Product == FederationProduct.Linkerd) == true)
            {
                var query = $"api/v1/namespaces/{config.Namespace}/services?includeObject=Object&fieldSelector=metadata.name%3D";
                mirror = new(api, $"{query}{config.Service}-federated", time, gate, changed);
                following = Task.WhenAll(following, mirror.RunAsync(ct));
            }
            await Task.Delay(pause, time, ct).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        await following;
    }

    /// <summary>Runs discovery now, because the last poll may predate a product's removal. A failure changes nothing.</summary>
    public async Task RefreshAsync(CancellationToken ct)
    {
        using var limit = new CancellationTokenSource(RefreshTimeout, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(ct, limit.Token);
        try
        {
            Publish(await FindAsync(either.Token));
        }
        catch (Exception e) when (e is not OutOfMemoryException && !ct.IsCancellationRequested)
        {
            // The cluster's probe reports the error.
        }
    }

    private string ImportsOf(FederationApi exports) =>
        $"apis/{exports.Group}/{exports.Version}/namespaces/{config.Namespace}/serviceimports"
            + $"?includeObject=Object&fieldSelector=metadata.name%3D{config.Service}";

    /// <returns>Whether the result differs from the previous one.</returns>
    private bool Publish(ImmutableArray<FederationApi>? now)
    {
        var hasChanged = !IsAnswered || (now is { } found && Found?.SequenceEqual(found) != true);
        lock (gate)
        {
            discovery = new(now);
        }
        if (hasChanged)
        {
            changed();
        }
        return hasChanged;
    }

    private async Task<ImmutableArray<FederationApi>> FindAsync(CancellationToken ct)
    {
        var versions = Items(await api.DiscoverAsync("apis", ct), "groups").ToDictionary(
            group => KubernetesRow.Text(group, "name") ?? "", group => KubernetesRow.Text(group, "preferredVersion", "version") ?? "",
            StringComparer.Ordinal);
        var found = ImmutableArray.CreateBuilder<FederationApi>();
        foreach (var (product, group, resource) in Markers.Where(sign => versions.ContainsKey(sign.Group)))
        {
            var resources = Items(await api.DiscoverAsync($"apis/{group}/{versions[group]}", ct), "resources");
            if (resources.Any(one => KubernetesRow.Text(one, "name") == resource) && found.All(one => one.Product != product))
            {
                found.Add(new(product, group, versions[group]));
            }
        }
        return found.ToImmutable();
    }

    private static IEnumerable<JsonElement> Items(JsonElement? of, string name) =>
        of is { } known && KubernetesRow.Find(known, name) is { ValueKind: JsonValueKind.Array } items ? items.EnumerateArray() : [];

    private sealed record Discovery(ImmutableArray<FederationApi>? Found);

    private sealed record Import(FederationApi Api, TableWatch Watch);
}
