using System.Collections.Immutable;
using System.Text.Json;

namespace DemoApp.Kubernetes.Federation;

/// <summary>
/// Finds out which products for federated services a cluster has, by the APIs it serves. Every account may ask that, and it is asked again
/// and again: a product may be installed while this program runs. Where services are imported by objects, it watches those too.
/// </summary>
internal sealed class FederationWatch(ClusterConfig config, ApiReader api, TimeProvider time, Action changed)
{
    private static readonly TimeSpan Every = TimeSpan.FromSeconds(5);

    /// <summary>Once a product was found twice: another one is rarely added. A cluster without any may still be starting.</summary>
    private static readonly TimeSpan Settled = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan Retry = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(10);

    /// <summary>The resource without which a group does not federate services: open-source Calico has the group as well.</summary>
    private static readonly (FederationProduct Product, string Group, string Resource)[] Signs =
    [
        (FederationProduct.Calico, "projectcalico.org", "remoteclusterconfigurations"),
        (FederationProduct.Calico, "crd.projectcalico.org", "remoteclusterconfigurations"),
        (FederationProduct.MultiClusterServices, "multicluster.x-k8s.io", "serviceexports"),
        (FederationProduct.MultiClusterServices, "net.gke.io", "serviceexports"),
        (FederationProduct.Linkerd, "multicluster.linkerd.io", "links"),
        (FederationProduct.Cilium, "cilium.io", "ciliumnodes"),
    ];

    private volatile Answer? answer;
    private volatile Import? import;

    /// <summary>Null: the cluster has not said so far.</summary>
    public ImmutableArray<FederationApi>? Found => answer?.Found;

    /// <summary>The server has answered the first question, if only that it does not say.</summary>
    public bool IsAnswered => answer is not null;

    /// <summary>The ServiceImport of testdb, where there is one.</summary>
    public KubernetesTable Imports => import?.Watch.Current ?? KubernetesTable.Empty;

    public async Task RunAsync(CancellationToken ct)
    {
        var following = Task.CompletedTask;
        import = null;
        while (!ct.IsCancellationRequested)
        {
            var pause = Every;
            try
            {
                using var limit = new CancellationTokenSource(Limit, time);
                using var either = CancellationTokenSource.CreateLinkedTokenSource(ct, limit.Token);
                pause = Tell(await FindAsync(either.Token)) || Found is not { IsEmpty: false } ? Every : Settled;
            }
            catch (ApiAnswerException)
            {
                Tell(Found);
            }
            catch (Exception e) when (e is not OutOfMemoryException)
            {
                // The probe says to everyone what is wrong; here only the next try matters.
                pause = Retry;
            }
            if (Found?.FirstOrDefault(one => one.Product == FederationProduct.MultiClusterServices) is { } exports && exports != import?.Api)
            {
                var watch = new TableWatch(api, ImportsOf(exports), time, changed);
                import = new(exports, watch);
                following = Task.WhenAll(following, watch.RunAsync(ct));
            }
            await Task.Delay(pause, time, ct).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        await following;
    }

    private string ImportsOf(FederationApi exports) =>
        $"apis/{exports.Group}/{exports.Version}/namespaces/{config.Namespace}/serviceimports"
            + $"?includeObject=Object&fieldSelector=metadata.name%3D{config.Service}";

    /// <returns>Whether it is another answer than the last.</returns>
    private bool Tell(ImmutableArray<FederationApi>? now)
    {
        var isNews = !IsAnswered || (now is { } found && Found?.SequenceEqual(found) != true);
        answer = new(now);
        if (isNews)
        {
            changed();
        }
        return isNews;
    }

    private async Task<ImmutableArray<FederationApi>> FindAsync(CancellationToken ct)
    {
        var versions = Items(await api.DiscoverAsync("apis", ct), "groups").ToDictionary(
            group => KubernetesRow.Text(group, "name") ?? "", group => KubernetesRow.Text(group, "preferredVersion", "version") ?? "",
            StringComparer.Ordinal);
        var found = ImmutableArray.CreateBuilder<FederationApi>();
        foreach (var (product, group, resource) in Signs.Where(sign => versions.ContainsKey(sign.Group)))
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

    private sealed record Answer(ImmutableArray<FederationApi>? Found);

    private sealed record Import(FederationApi Api, TableWatch Watch);
}
