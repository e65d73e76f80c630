using System.Security.Claims;
using DemoApp.Auth;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace DemoApp.Tests.Auth;

/// <summary>Replicas with one DataProtection:Key can all read a cookie, whichever passcode they have.</summary>
public sealed class PasscodeChangeTests
{
    [Theory]
    [InlineData("presenter", "old-passcode", "old-passcode", true)]
    [InlineData("presenter", "old-passcode", "new-passcode", false)]
    [InlineData("presenter", "random", "new-passcode", false)]
    [InlineData("presenter", "random", "random", false)]
    [InlineData("anna", "old-passcode", "new-passcode", true)]
    public async Task Session_EndsWithThePasscodeThatItWasMadeWith(string name, string before, string after, bool holds) =>
        Assert.Equal(holds, (await CheckAsync(Sessions(before).Begin("test", name), after)).Principal is not null);

    [Theory]
    [InlineData("", "", true)]
    [InlineData("random", "random", true)]
    [InlineData("random", "new-passcode", false)]
    [InlineData("old-passcode", "old-passcode", true)]
    [InlineData("old-passcode", "new-passcode", false)]
    [InlineData("old-passcode", "random", false)]
    public async Task Session_FromTheLink_EndsOnlyWithAConfiguredPasscode(string before, string after, bool holds) =>
        Assert.Equal(holds, (await CheckAsync(Sessions(before).Begin("test", link: "mark"), after)).Principal is not null);

    [Fact]
    public async Task Session_ThatNamesNoPasscode_IsRejected()
    {
        var claims = Sessions("old-passcode").Begin("test").Claims.Where(claim => claim.Type != "passcode");

        var result = await CheckAsync(new(new ClaimsIdentity(claims, "test")), "old-passcode");

        Assert.Null(result.Principal);
    }

    private static PresenterSessions Sessions(string passcode) => new(new() { Passcode = passcode }, TimeProvider.System);

    private static async Task<CookieValidatePrincipalContext> CheckAsync(ClaimsPrincipal user, string passcode)
    {
        await using var services = new ServiceCollection().AddSingleton(Sessions(passcode)).AddSingleton(new PresenterKeys(new()))
            .BuildServiceProvider();
        var context = new CookieValidatePrincipalContext(
            new DefaultHttpContext { RequestServices = services }, new("test", null, typeof(CookieAuthenticationHandler)), new(),
            new(user, "test"));
        await PresenterSessions.CheckAsync(context);
        return context;
    }
}
