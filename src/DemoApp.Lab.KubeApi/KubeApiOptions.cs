using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using DemoApp.Lab.KubeApi.Pods;

namespace DemoApp.Lab.KubeApi;

/// <summary>What one API server is started with.</summary>
public sealed record KubeApiOptions
{
    public required string ClusterName { get; init; }

    public IPAddress Address { get; init; } = IPAddress.Loopback;

    /// <summary>TCP port; 0 lets the system choose one, read it from <see cref="KubeApiServer.Address"/>.</summary>
    public required int Port { get; init; }

    public required X509Certificate2 Certificate { get; init; }

    /// <summary>
    /// The certificate that answers for <see cref="Certificate"/> (PEM), told in every namespace; null: the certificate itself.
    /// </summary>
    public string? AuthorityPem { get; init; }

    /// <summary>
    /// Whether namespaces get their ServiceAccount and ConfigMap, and the server a Service of its own: what a controller manager does.
    /// </summary>
    public bool FurnishesNamespaces { get; init; } = true;

    /// <summary>The bearer token of the cluster's administrator.</summary>
    public required string Token { get; init; }

    /// <summary>The bearer token of one who may look at everything but secrets; null: there is none.</summary>
    public string? ViewerToken { get; init; }

    /// <summary>A second token of the administrator, for kubeconfigs on other machines. Null if there is none.</summary>
    public string? DownloadToken { get; init; }

    /// <summary>A second token of the viewer, for the same kubeconfigs. Null if there is none.</summary>
    public string? DownloadViewerToken { get; init; }

    /// <summary>The key that signs tokens of ServiceAccounts (P-256, PEM); null: one of the server's own, so they end with it.</summary>
    public string? ServiceAccountKey { get; init; }

    /// <summary>How many changes a watch can resume from, as far as they fit into 4 MiB; older ones answer 410.</summary>
    public int HistoryLength { get; init; } = 20_000;

    /// <summary>The memory in bytes beyond which clients cannot add objects or enlarge them.</summary>
    public long ObjectMemory { get; init; } = long.MaxValue;

    /// <summary>Requests whose User-Agent begins with this may exceed <see cref="ObjectMemory"/>, as the controllers may.</summary>
    public string? ExemptUserAgent { get; init; }

    /// <summary>The file in which the objects outlive the process; null: they do not.</summary>
    public string? StateFile { get; init; }

    /// <summary>Listens at <see cref="Port"/> already, so that who comes before the server has started waits for it; null: it opens its own.</summary>
    public Socket? Listener { get; init; }

    /// <summary>Null: every valid object is accepted without a warning.</summary>
    public AdmissionHook? AdmissionHook { get; init; }

    /// <summary>Takes a kind and a namespace, and returns the warning for a list of them that is empty, or null.</summary>
    public Func<string, string, string?>? ExplainEmptyList { get; init; }

    /// <summary>Receives what clients change. It runs under the store's lock, so it must be quick and must not throw.</summary>
    public Action<AuditEvent>? Audit { get; init; }

    /// <summary>Receives the User-Agent of each request that is admitted. It must be quick and must not throw.</summary>
    public Action<string>? Called { get; init; }

    /// <summary>Null: exec answers as a node that cannot be reached.</summary>
    public IPodExec? PodExec { get; init; }

    /// <summary>Null: logs answer as a node that cannot be reached.</summary>
    public IPodLogs? PodLogs { get; init; }

    /// <summary>Null: port-forward answers as a node that cannot be reached.</summary>
    public IPodPorts? PodPorts { get; init; }
}
