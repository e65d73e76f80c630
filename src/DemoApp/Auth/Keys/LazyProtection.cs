using Microsoft.AspNetCore.DataProtection;

namespace DemoApp.Auth.Keys;

/// <summary>
/// Builds the key ring when the first cookie is written or read. The cookie handler asks for its protector with the first request,
/// although attendees never need one.
/// </summary>
internal sealed class LazyProtection(Lazy<IDataProtectionProvider> provider) : IDataProtectionProvider
{
    public IDataProtector CreateProtector(string purpose) => new Protector(new(() => provider.Value.CreateProtector(purpose)));

    private sealed class Protector(Lazy<IDataProtector> inner) : IDataProtector
    {
        public IDataProtector CreateProtector(string purpose) => new Protector(new(() => inner.Value.CreateProtector(purpose)));

        public byte[] Protect(byte[] plaintext) => inner.Value.Protect(plaintext);

        public byte[] Unprotect(byte[] protectedData) => inner.Value.Unprotect(protectedData);
    }
}
