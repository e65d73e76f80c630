using System.Net;
using DemoApp.Lab.Controllers.Federation;
using DemoApp.Lab.Controllers.Services;
using DemoApp.Lab.Controllers.Watching;
using k8s;
using k8s.Models;
using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.Controllers.Meshes;

/// <summary>
/// Simulates Linkerd's multicluster extension. Services labelled as members of a federation get a Service NAME-federated. That Service has
/// no Kubernetes endpoints, because the proxies of meshed clients ask Linkerd for the pods. The lab treats every client as meshed.
/// </summary>
internal sealed class LinkerdMesh(ClusterContext cluster, Informers informers, PeerClusters others) : IServiceMesh
{
    public const string MemberLabel = "mirror.linkerd.io/federated";
    private const string Prefix = "mirror.linkerd.io/";
    public const string MirroredLabel = Prefix + "mirrored-service";
    private const string LocalMembers = "multicluster.linkerd.io/local-discovery";
    private const string RemoteMembers = "multicluster.linkerd.io/remote-discovery";
    private const string Suffix = "-federated";
    private static readonly string[] DiscoveryAnnotations = [LocalMembers, RemoteMembers];
    private readonly ReconcileLoop loop = new("linkerd service mirror", cluster.Time, cluster.Loggers.CreateLogger<ReconcileLoop>());

    public event Action? Changed;

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        others.Changed += OnPeersChanged;
        await Task.WhenAll(
            others.RunAsync(cancellationToken),
            loop.RunAsync([informers.Services, informers.Endpoints], ReconcileAsync, cancellationToken));
        others.Changed -= OnPeersChanged;
    }

    public IEnumerable<ServiceRoute> ExtendRoutes(IReadOnlyList<ServiceRoute> own) => own.Select(route =>
        IsMirror(informers.Services.Find(route.Service))
            ? route.WithBackends(AllClusters().Where(one => IsMember(one.View, MemberName(route)))
                .SelectMany(one => ReadyAddresses.Find(one.View, MemberName(route), route.PortName)))
            : route);

    private static string MemberName(ServiceRoute mirror) => mirror.Service[..^Suffix.Length];

    private static bool IsMirror(V1Service? service) => service?.Metadata.Labels.ValueOf(MirroredLabel) == "true";

    private static bool IsMember(ClusterView view, string service) =>
        view.Services.GetValueOrDefault(service)?.Metadata.Labels.ValueOf(MemberLabel) == "member";

    private void OnPeersChanged()
    {
        loop.Wake();
        Changed?.Invoke();
    }

    /// <summary>Lists the local cluster first, with an empty name.</summary>
    private IEnumerable<(string Name, ClusterView View)> AllClusters() =>
        others.Views.Prepend((Name: "", View: new ClusterView(informers.Services.Current, informers.Endpoints.Current)));

    private async Task ReconcileAsync(CancellationToken cancellationToken)
    {
        var members = AllClusters()
            .SelectMany(one => one.View.Services.Values
                .Where(service => IsMember(one.View, service.Metadata.Name)).Select(service => (one.Name, Service: service)))
            .GroupBy(one => one.Service.Metadata.Name, StringComparer.Ordinal).ToArray();
        foreach (var federation in members)
        {
            await WriteAsync(Mirror(federation.Key, [.. federation]), cancellationToken);
        }

        var desired = members.Select(federation => federation.Key + Suffix).ToHashSet(StringComparer.Ordinal);
        foreach (var gone in informers.Services.Current.Values.Where(
            service => IsMirror(service) && !desired.Contains(service.Metadata.Name)))
        {
            await cluster.Client.CoreV1.DeleteNamespacedServiceAsync(
                gone.Metadata.Name, cluster.Namespace, cancellationToken: cancellationToken).Unless(HttpStatusCode.NotFound);
        }
        Changed?.Invoke();
    }

    /// <summary>Builds the federated Service with the labels and ports of the first member.</summary>
    private V1Service Mirror(string name, (string Cluster, V1Service Service)[] members)
    {
        var labels = members[0].Service.Metadata.Labels.Copy().Where(label => !label.Key.StartsWith(Prefix, StringComparison.Ordinal))
            .ToDictionary();
        labels[MirroredLabel] = "true";
        var annotations = new Dictionary<string, string>();
        if (members.Any(member => member.Cluster.Length == 0))
        {
            annotations[LocalMembers] = name;
        }
        var remote = string.Join(',', members.Where(member => member.Cluster.Length > 0).Select(member => $"{name}@{member.Cluster}"));
        if (remote.Length > 0)
        {
            annotations[RemoteMembers] = remote;
        }
        var ports = members[0].Service.Spec.Ports
            .Select(port => new V1ServicePort { Name = port.Name, Port = port.Port, Protocol = port.Protocol });
        return new()
        {
            ApiVersion = "v1",
            Kind = "Service",
            Metadata = new() { Name = name + Suffix, NamespaceProperty = cluster.Namespace, Labels = labels, Annotations = annotations },
            Spec = new() { Ports = [.. ports] },
        };
    }

    private async Task WriteAsync(V1Service desired, CancellationToken cancellationToken)
    {
        var (core, meta) = (cluster.Client.CoreV1, desired.Metadata);
        if (informers.Services.Find(meta.Name) is not { } existing)
        {
            await core.CreateNamespacedServiceAsync(desired, cluster.Namespace, cancellationToken: cancellationToken)
                .Unless(HttpStatusCode.Conflict);
        }
        else if (IsMirror(existing)
            && DiscoveryAnnotations.Any(key => existing.Metadata.Annotations.ValueOf(key) != meta.Annotations.ValueOf(key)))
        {
            var annotations = DiscoveryAnnotations.ToDictionary(key => key, meta.Annotations.ValueOf);
            await core.PatchNamespacedServiceAsync(
                Patches.Merge(new { metadata = new { annotations } }), meta.Name, cluster.Namespace, cancellationToken: cancellationToken);
        }
    }
}
