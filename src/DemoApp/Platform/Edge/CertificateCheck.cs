using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Microsoft.Extensions.Options;

namespace DemoApp.Platform.Edge;

/// <summary>
/// The certificate of an https address (Path with KeyPath, or with Password), read before anything is started: what is wrong with it is one
/// line that names no secret.
/// </summary>
internal static class CertificateCheck
{
    /// <exception cref="OptionsValidationException">
    /// An address is https and there is no certificate for it, or none that can be used.
    /// </exception>
    public static void CheckCertificate(this IConfiguration configuration)
    {
        var mistakes = ListenAddresses.Read(configuration)
            .Where(address => address.Url.StartsWith("https://", StringComparison.OrdinalIgnoreCase))
            .DistinctBy(address => address.Certificate)
            .Select(address => Mistake(configuration.GetSection(address.Certificate), address))
            .OfType<string>().ToList();
        if (mistakes.Count > 0)
        {
            throw new OptionsValidationException("Kestrel", typeof(X509Certificate2), mistakes);
        }
    }

    private static string? Mistake(IConfigurationSection section, ListenAddress address)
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
