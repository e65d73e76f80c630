using System.Net.Security;
using System.Security.Cryptography.X509Certificates;

namespace DemoApp.Kubernetes;

/// <summary>Validates an API server's certificate against the certificate authorities in the kubeconfig.</summary>
internal static class ServerTrust
{
    /// <param name="errors">
    /// The result of the default validation, which checks the name but does not know the kubeconfig's authorities.
    /// </param>
    /// <param name="authorities">The trust anchors. An intermediate authority is trusted without its root.</param>
    public static bool Holds(X509Certificate2? certificate, SslPolicyErrors errors, X509Certificate2Collection authorities)
    {
        if (certificate is null || (errors & ~SslPolicyErrors.RemoteCertificateChainErrors) != SslPolicyErrors.None)
        {
            return false;
        }
        using var chain = new X509Chain();
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.CustomTrustStore.AddRange(authorities);
        chain.ChainPolicy.ExtraStore.AddRange(authorities);
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        chain.ChainPolicy.VerificationFlags = X509VerificationFlags.AllowUnknownCertificateAuthority;
        return chain.Build(certificate)
            && chain.ChainElements.Any(link => authorities.Any(one => one.RawDataMemory.Span.SequenceEqual(link.Certificate.RawDataMemory.Span)));
    }
}
