using System.Formats.Asn1;
using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using DemoApp.Lab.Hosting.Availability;

namespace DemoApp.Lab.Hosting.Data;

/// <summary>Creates the lab's certificates and verifies stored ones.</summary>
internal static class LabCertificates
{
    private static readonly IPAddress[] ServerAddresses =
        [.. Enumerable.Range(0, LabOptions.MaxClusters).Select(RestApiListeners.GetOwnAddress)];

    /// <exception cref="LabConfigurationException">The system cannot make ECDSA keys.</exception>
    public static X509Certificate2 CreateAuthority(DateTimeOffset now)
    {
        using var key = CreateKey();
        var request = new CertificateRequest("CN=DemoApp lab CA", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, true, 0, true));
        request.CertificateExtensions.Add(new X509KeyUsageExtension(X509KeyUsageFlags.KeyCertSign | X509KeyUsageFlags.CrlSign, true));
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, false));
        return request.CreateSelfSigned(now.AddDays(-1), now.AddYears(10));
    }

    /// <param name="authority">Must have its private key.</param>
    public static X509Certificate2 CreateServer(X509Certificate2 authority, DateTimeOffset now)
    {
        using var key = CreateKey();
        var request = new CertificateRequest("CN=DemoApp lab API server", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        Array.ForEach(ServerAddresses, names.AddIpAddress);
        names.AddDnsName("localhost");
        request.CertificateExtensions.Add(names.Build());
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(false, false, 0, true));
        request.CertificateExtensions.Add(new X509KeyUsageExtension(X509KeyUsageFlags.DigitalSignature, true));
        request.CertificateExtensions.Add(new X509EnhancedKeyUsageExtension([new Oid("1.3.6.1.5.5.7.3.1")], false));
        request.CertificateExtensions.Add(
            X509AuthorityKeyIdentifierExtension.CreateFromCertificate(
                authority, includeKeyIdentifier: true, includeIssuerAndSerial: false));
        using var certificate = request.Create(authority, now.AddDays(-1), now.AddYears(2), RandomNumberGenerator.GetBytes(16));
        return certificate.CopyWithPrivateKey(key);
    }

    /// <summary>Earlier releases issued the server certificate for 127.0.0.1 only.</summary>
    public static bool HasAllAddresses(this X509Certificate2 server) => server.MatchesHostname($"{ServerAddresses[^1]}");

    /// <summary>
    /// Verifies the signature, because a damaged certificate may still parse and then be rejected by every client. X509Chain would also
    /// load the machine's root certificates, which takes far longer.
    /// </summary>
    public static bool IsSignedBy(this X509Certificate2 certificate, X509Certificate2 authority)
    {
        try
        {
            var parts = new AsnReader(certificate.RawDataMemory, AsnEncodingRules.DER).ReadSequence();
            var signed = parts.ReadEncodedValue();
            parts.ReadSequence();
            var signature = parts.ReadBitString(out _);
            using var key = authority.GetECDsaPublicKey();
            return key?.VerifyData(signed.Span, signature, HashAlgorithmName.SHA256, DSASignatureFormat.Rfc3279DerSequence) == true;
        }
        catch (Exception e) when (e is AsnContentException or CryptographicException)
        {
            return false;
        }
    }

    private static ECDsa CreateKey()
    {
        try
        {
            return ECDsa.Create(ECCurve.NamedCurves.nistP256);
        }
        catch (Exception e) when (e is CryptographicException or PlatformNotSupportedException)
        {
            throw new LabConfigurationException(
                $"The lab needs ECDSA P-256 keys for its certificates, and this system cannot make them: {e.Message}", e);
        }
    }
}
