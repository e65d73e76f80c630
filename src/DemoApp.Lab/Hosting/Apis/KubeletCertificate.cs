using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using DemoApp.Lab.Hosting.Data;

namespace DemoApp.Lab.Hosting.Apis;

/// <summary>What the lab's node shows to API servers: signed by itself, as that of a kubelet nobody gave one. Of this start only.</summary>
internal static class KubeletCertificate
{
    public static X509Certificate2 Make(IPAddress address, string node, DateTimeOffset now)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={node}", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddDnsName(node);
        names.AddIpAddress(address);
        request.CertificateExtensions.Add(names.Build());
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(false, false, 0, true));
        request.CertificateExtensions.Add(new X509KeyUsageExtension(X509KeyUsageFlags.DigitalSignature, true));
        request.CertificateExtensions.Add(new X509EnhancedKeyUsageExtension([new Oid("1.3.6.1.5.5.7.3.1")], false));
        var made = request.CreateSelfSigned(now.AddDays(-1), now.AddYears(1));
        return LabAuthority.ForServing(made);
    }
}
