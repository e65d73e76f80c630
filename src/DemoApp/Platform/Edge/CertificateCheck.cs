using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace DemoApp.Platform.Edge;

/// <summary>Loads the certificate of each https address before anything starts. An error is one line and never quotes a password.</summary>
internal static class CertificateCheck
{
    public static IEnumerable<string> FindErrors(IConfiguration configuration) => ListenAddresses.Read(configuration)
        .Where(address => address.Uri is { Scheme: "https" })
        .DistinctBy(address => address.CertificateSection)
        .Select(address => FindError(configuration.GetSection(address.CertificateSection), address))
        .OfType<string>();

    private static string? FindError(IConfigurationSection section, ListenAddress address)
    {
        if (section["Path"] is not { Length: > 0 } path)
        {
            return section["Subject"] is { Length: > 0 } ? null
                : $"{address.Setting} has {address.Url}, but there is no certificate. Set {section.Path}:Path, and :KeyPath (PEM) or :Password (PFX).";
        }
        try
        {
            using var certificate = section["KeyPath"] is { Length: > 0 } key
                ? section["Password"] is { Length: > 0 } phrase
                    ? X509Certificate2.CreateFromEncryptedPemFile(path, phrase, key)
                    : X509Certificate2.CreateFromPemFile(path, key)
                : X509CertificateLoader.LoadPkcs12FromFile(path, section["Password"]);
            return certificate.HasPrivateKey ? null : $"{section.Path}:Path is {path}, which has no private key. Set {section.Path}:KeyPath.";
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or CryptographicException or ArgumentException)
        {
            return $"{section.Path}:Path {path} cannot be used as a certificate with its key ({e.Message.TrimEnd('.')}).";
        }
    }
}
