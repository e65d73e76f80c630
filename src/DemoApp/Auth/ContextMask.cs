using System.Security.Claims;
using System.Text;
using DemoApp.Kubernetes;
using DemoApp.Platform.Targets;

namespace DemoApp.Auth;

/// <summary>
/// Keeps the contexts of real clusters from visitors, because a context often names a cloud account or project. Kubectl lines occur in
/// many fields and sentences, also in stored ones, so it works on a finished response.
/// </summary>
internal sealed class ContextMask(Target target)
{
    private readonly string[] clusterNames = [.. target.Clusters.Select(cluster => cluster.Name).OfType<string>()];

    public bool AppliesTo(ClaimsPrincipal? caller) => target.Kind == TargetKind.Clusters && caller?.IsPresenter() != true;

    /// <param name="body">Text in UTF-8. Anything else has no kubectl line, and is returned as it is.</param>
    public byte[] Apply(byte[] body) => body.AsSpan().IndexOf("kubectl --context "u8) < 0
        ? body
        : Encoding.UTF8.GetBytes(KubectlLines.MaskContexts(Encoding.UTF8.GetString(body), clusterNames));
}
