using System.Security.Cryptography;
using DemoApp.Auth.Keys;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Xunit;

namespace DemoApp.Tests.Auth;

public sealed class KeyRingTests
{
    // Release 1f35338 issued this device cookie under this secret, in a throwaway lab.
    private const string Secret = "0TyHCTAx3ur89l4iOIBbfO3OI4zhOyKwjEXHcxnK+bI= test-passcode-31";
    private const string Cookie = "CfDJ8OAiHXjIMb2pc6nJONGkOL5n2oHsiNkPSHpnRigPfPVvfv1w0ESHAKEfjwkA9hOGavOu-BnNQwDx8pZ3ntqiuC"
        + "sBCvMsmM8LPZPwlUB1MinekecRPGgTMpP1HnvYacz4KqrItdd8VO6NH3-pdWXe81g3-CKOfCSkiLqfUitSbQt1";

    [Fact]
    public void Cookie_OfTheRelease_IsAcceptedWithTheSameSecretOnly()
    {
        Assert.Matches("^[0-9a-f]{32}$", Unprotect(Secret));
        Assert.Throws<CryptographicException>(() => Unprotect(Secret + "x"));
    }

    [Fact]
    public void Key_TooShort_IsAnErrorThatDoesNotRevealIt()
    {
        var error = Assert.Throws<OptionsValidationException>(() => Unprotect("short-one".PadRight(31, 'x')));
        Assert.Contains("DataProtection:Key has 31 characters. Use at least 32", error.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("short-one", error.Message, StringComparison.Ordinal);
    }

    private static string Unprotect(string key)
    {
        var configuration = new ConfigurationBuilder().AddInMemoryCollection([new("DataProtection:Key", key)]).Build();
        using var services = new ServiceCollection().AddSingleton<IConfiguration>(configuration).AddCookieProtection()
            .BuildServiceProvider();
        return services.GetRequiredService<IDataProtectionProvider>().CreateProtector("KnownBrowsers").Unprotect(Cookie);
    }
}
