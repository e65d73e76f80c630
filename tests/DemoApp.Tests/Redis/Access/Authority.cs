using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace DemoApp.Tests.Redis.Access;

/// <summary>A private authority and the certificates it has signed, as PEM files, for as long as the test runs.</summary>
internal sealed class Authority : IDisposable
{
    private readonly DirectoryInfo directory = Directory.CreateTempSubdirectory();
    private readonly ECDsa key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
    private readonly X509Certificate2 own;

    public Authority()
    {
        var request = new CertificateRequest("CN=Private authority", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, true));
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, false));
        own = request.CreateSelfSigned(Now.AddDays(-2), Now.AddDays(2));
        File.WriteAllText(Ca, own.ExportCertificatePem());
    }

    public string Ca => Path("ca.crt");

    private static DateTimeOffset Now => TimeProvider.System.GetUtcNow();

    public string Path(string name) => System.IO.Path.Combine(directory.FullName, name);

    public (string Certificate, string Key) Sign(string name)
    {
        using var theirs = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={name}", theirs, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddDnsName(name);
        request.CertificateExtensions.Add(names.Build());
        request.CertificateExtensions.Add(X509AuthorityKeyIdentifierExtension.CreateFromCertificate(own, true, false));
        using var certificate = request.Create(own, Now.AddDays(-1), Now.AddDays(1), RandomNumberGenerator.GetBytes(8));
        File.WriteAllText(Path($"{name}.crt"), certificate.ExportCertificatePem());
        File.WriteAllText(Path($"{name}.key"), theirs.ExportPkcs8PrivateKeyPem());
        return (Path($"{name}.crt"), Path($"{name}.key"));
    }

    public void Dispose()
    {
        own.Dispose();
        key.Dispose();
        directory.Delete(recursive: true);
    }
}
