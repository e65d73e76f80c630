using System.Security.Cryptography;
using System.Text;
using System.Xml.Linq;
using Microsoft.AspNetCore.DataProtection.AuthenticatedEncryption.ConfigurationModel;
using Microsoft.AspNetCore.DataProtection.Repositories;

namespace DemoApp.Auth.Keys;

/// <summary>
/// A read-only key ring whose single key is derived from a secret. Replicas and restarts with the same secret accept each other's
/// cookies, without a shared volume or access to Kubernetes Secrets. Changing the secret, or the derivation, signs everyone out.
/// </summary>
internal sealed class DerivedKeyRepository(string secret) : IXmlRepository
{
    private const int IdBytes = 16;
    private const int KeyBytes = 64;
    private static readonly DateTimeOffset Activation = new(2020, 1, 1, 0, 0, 0, TimeSpan.Zero);
    private static readonly DateTimeOffset Expiration = new(9000, 1, 1, 0, 0, 0, TimeSpan.Zero);

    public IReadOnlyCollection<XElement> GetAllElements() =>
    [
        new XElement("key",
            new XAttribute("id", new Guid(Derive("DemoApp id", IdBytes))),
            new XAttribute("version", 1),
            new XElement("creationDate", Activation),
            new XElement("activationDate", Activation),
            new XElement("expirationDate", Expiration),
            new XElement("descriptor",
                new XAttribute("deserializerType", typeof(AuthenticatedEncryptorDescriptorDeserializer).AssemblyQualifiedName!),
                new XElement("descriptor",
                    new XElement("encryption", new XAttribute("algorithm", "AES_256_CBC")),
                    new XElement("validation", new XAttribute("algorithm", "HMACSHA256")),
                    new XElement("masterKey", new XElement("value", Convert.ToBase64String(Derive("DemoApp key", KeyBytes))))))),
    ];

    public void StoreElement(XElement element, string friendlyName) =>
        throw new NotSupportedException("The key ring is derived from a secret and cannot store keys.");

    private byte[] Derive(string info, int length) =>
        HKDF.DeriveKey(HashAlgorithmName.SHA256, Encoding.UTF8.GetBytes(secret), length, info: Encoding.UTF8.GetBytes(info));
}
