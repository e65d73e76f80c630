using System.Net.Security;
using System.Security.Cryptography.X509Certificates;

namespace DemoApp.Kubernetes;

/// <summary>Whether an API server is the one that was meant, where the kubeconfig names who vouches for it.</summary>
internal static class ServerTrust
{
    /// <param name="errors">What the machine finds by itself. It knows whether the name fits; the kubeconfig's authorities it does not know.</param>
    /// <param name="authorities">Each is trusted as it is: one that another authority signed need not lead to that one.</param>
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
