using DemoApp.Lab.KubeApi.Http;
using DemoApp.Lab.KubeApi.Store;
using Microsoft.AspNetCore.Http;

namespace DemoApp.Lab.KubeApi;

/// <summary>
/// Reports what requests commit to the store. So it leaves out dry runs, refused writes, writes without an effect, and what the server does
/// by itself, such as garbage collection.
/// </summary>
internal sealed class Auditor
{
    /// <summary>The User-Agent of the request that is audited; null outside of one.</summary>
    private readonly AsyncLocal<string?> userAgent = new();
    private readonly ApiCluster cluster;

    public Auditor(ApiCluster cluster)
    {
        this.cluster = cluster;
        cluster.Store.Committed += change =>
            Report(new(change.Resource.Kind, change.Before, change.Type == ChangeType.Deleted ? null : change.Object));
    }

    /// <summary>Audits the rest of the request.</summary>
    public void Begin(HttpRequest request, ApiPath path)
    {
        userAgent.Value = request.Headers.ContainsKey(AuditEvent.SkipHeader) ? null : request.Headers.UserAgent.ToString();
        if (path.Subresource == "exec" && cluster.Store.Find(path.Type, path.Namespace, path.Name) is { } pod)
        {
            Report(new(path.Type.Kind, pod, pod) { Command = [.. request.Query["command"].OfType<string>()] });
        }
    }

    private void Report(AuditEvent audited)
    {
        if (userAgent.Value is { } agent)
        {
            cluster.Options.Audit?.Invoke(audited with { UserAgent = agent });
        }
    }
}
