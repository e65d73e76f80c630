using System.Security.Cryptography;
using DemoApp.Auth.Keys;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Options;
using Xunit;

namespace DemoApp.Tests.Auth;

public sealed class SharedKeyTests
{
    private const string Secret = "of-thirty-two-characters-or-more-";

    [Fact]
    public void Replicas_WithTheSameSecret_ReadWhatOneAnotherSigned()
    {
        var signed = Of(Secret)!.CreateProtector("cookie", "v2").Protect("the presenter");

        Assert.Equal("the presenter", Of(Secret)!.CreateProtector("cookie", "v2").Unprotect(signed));
        Assert.Throws<CryptographicException>(() => Of(Secret)!.CreateProtector("other").Unprotect(signed));
        Assert.Throws<CryptographicException>(() => Of(Secret + "x")!.CreateProtector("cookie", "v2").Unprotect(signed));
        Assert.DoesNotContain(Secret, signed, StringComparison.Ordinal);
    }

    [Fact]
    public void Secret_MissingOrShort_IsNoneOrAMistakeThatDoesNotTellIt()
    {
        Assert.Null(Of(""));
        var mistake = Assert.Throws<OptionsValidationException>(() => Of("short-one"));
        Assert.Contains("DataProtection:Key has 9 characters", mistake.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("short-one", mistake.Message, StringComparison.Ordinal);
    }

    private static IDataProtectionProvider? Of(string secret) => SharedKey.ProviderOf(
        new ConfigurationBuilder().AddInMemoryCollection(new Dictionary<string, string?> { [SharedKey.Setting] = secret }).Build());
}
