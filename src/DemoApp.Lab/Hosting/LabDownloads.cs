using System.Security.Cryptography;
using System.Text;

namespace DemoApp.Lab.Hosting;

/// <summary>
/// The kubeconfigs that the lab hands to other machines. With <c>Lab:Kubeconfig</c> the API servers are real, and this service is missing.
/// </summary>
public sealed class LabDownloads
{
    private readonly LabPlan plan;

    internal LabDownloads(LabPlan plan) => this.plan = plan;

    public IReadOnlyList<LabClusterAddress> Clusters => plan.Addresses.Clusters;

    /// <summary>The PEM certificate of the authority that signs the API servers' certificate.</summary>
    public string AuthorityPem => plan.Authority.AuthorityPem;

    /// <summary>Returns a kubeconfig with the API servers' loopback addresses, for a port-forward.</summary>
    public string ComposeDirect() => KubeconfigFile.Compose(Clusters, KubeconfigFile.GetServer, AuthorityPem, plan.DownloadTokens);

    /// <summary>Returns a kubeconfig without an authority, so that kubectl checks the proxy's certificate as a browser does.</summary>
    public string ComposeProxied(Func<LabClusterAddress, string> server) =>
        KubeconfigFile.Compose(Clusters, server, authorityPem: null, plan.DownloadTokens);

    /// <summary>Returns whether the token is one of those in the downloads.</summary>
    public bool HasIssued(string token) => IsSame(token, plan.DownloadTokens.Presenter) || IsSame(token, plan.DownloadTokens.Viewer);

    private static bool IsSame(string given, string expected) =>
        CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(given), Encoding.UTF8.GetBytes(expected));
}
