using System.Security.Cryptography;
using System.Text;
using System.Xml.Linq;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.DataProtection.AuthenticatedEncryption.ConfigurationModel;
using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Microsoft.AspNetCore.DataProtection.Repositories;
using Microsoft.Extensions.Options;

namespace DemoApp.Auth.Keys;

/// <summary>
/// A ring of one key, made from a secret: one that all replicas are given, or the one the lab's data directory keeps. What one program
/// signs, the others and the next start know, without a shared volume or a right on Secrets. Another secret signs everyone out.
/// </summary>
internal sealed class SharedKey(string secret) : IXmlRepository
{
    public const string Setting = "DataProtection:Key";
    private const string Application = "DemoApp";
    private const int Shortest = 32;
    private const int KeyBytes = 64;
    private static readonly DateTimeOffset Always = new(2020, 1, 1, 0, 0, 0, TimeSpan.Zero);
    private static readonly DateTimeOffset Never = new(9000, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <returns>Null where no secret is given.</returns>
    /// <exception cref="OptionsValidationException">The secret is short enough to be guessed.</exception>
    public static IDataProtectionProvider? ProviderOf(IConfiguration configuration)
    {
        var secret = configuration[Setting]?.Trim() ?? "";
        if (secret.Length == 0)
        {
            return null;
        }
        if (secret.Length < Shortest)
        {
            throw new OptionsValidationException(Setting, typeof(SharedKey),
                [$"{Setting} has {secret.Length} characters. Use at least {Shortest} random ones, the same in every replica (openssl rand "
                    + "-base64 32), or leave it empty."]);
        }
        return Of(secret);
    }

    public static IDataProtectionProvider Of(string secret) => new LazyProtection(new(() => Build(secret)));

    private static IDataProtectionProvider Build(string secret)
    {
        var services = new ServiceCollection();
        services.AddDataProtection().SetApplicationName(Application).DisableAutomaticKeyGeneration();
        services.Configure<KeyManagementOptions>(o => o.XmlRepository = new SharedKey(secret));
        return services.BuildServiceProvider().GetRequiredService<IDataProtectionProvider>();
    }

    public IReadOnlyCollection<XElement> GetAllElements() =>
    [
        new XElement("key",
            new XAttribute("id", new Guid(Derive("id", 16))), new XAttribute("version", 1),
            new XElement("creationDate", Always), new XElement("activationDate", Always), new XElement("expirationDate", Never),
            new XElement("descriptor",
                new XAttribute("deserializerType", typeof(AuthenticatedEncryptorDescriptorDeserializer).AssemblyQualifiedName!),
                new XElement("descriptor",
                    new XElement("encryption", new XAttribute("algorithm", "AES_256_CBC")),
                    new XElement("validation", new XAttribute("algorithm", "HMACSHA256")),
                    new XElement("masterKey", new XElement("value", Convert.ToBase64String(Derive("key", KeyBytes))))))),
    ];

    public void StoreElement(XElement element, string friendlyName) =>
        throw new NotSupportedException("The ring is made from the secret alone.");

    private byte[] Derive(string what, int bytes) =>
        HKDF.DeriveKey(
            HashAlgorithmName.SHA256, Encoding.UTF8.GetBytes(secret), bytes, info: Encoding.UTF8.GetBytes($"{Application} {what}"));
}
