using System.Text.RegularExpressions;
using DemoApp.Auth;
using DemoApp.Tests.Running;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace DemoApp.Tests.Auth;

public sealed partial class SignInTargetTests(RunningApplication program) : IClassFixture<RunningApplication>
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("", "/admin")]
    [InlineData("?page=drill", "/drill")]
    [InlineData("?page=drill&token=used", "/drill")]
    [InlineData("?page=/stage", "/admin")]
    public async Task SignIn_AfterAWrongPasscode_StillEndsOnThePageThatTheLinkNamed(string query, string page)
    {
        using var client = program.Client();
        using var form = await client.SendAsync(HttpMethod.Get, $"/admin/sign-in{query}");
        using var refusal = await SubmitAsync(form, "wrong");

        using var response = await SubmitAsync(refusal, RunningApplication.Passcode);

        Assert.Equal(page, $"{response.Headers.Location}");

        async Task<HttpResponseMessage> SubmitAsync(HttpResponseMessage shown, string passcode)
        {
            var action = FormAction().Match(await shown.Content.ReadAsStringAsync(Ct)).Value;
            return await client.SendAsync(HttpMethod.Post, action, new FormUrlEncodedContent([KeyValuePair.Create("passcode", passcode)]));
        }
    }

    [Fact]
    public async Task DrillsLink_ClickedInAnotherSite_EndsOnTheDrill()
    {
        using var client = program.Client();
        var token = program.Services.GetRequiredService<PresenterKeys>().LinkToken;

        using var response = await client.SendAsync(
            HttpMethod.Get, $"/admin/sign-in?token={token}&page=drill", null, ("Sec-Fetch-Site", "cross-site"));

        Assert.Contains("""content="0; url=/drill">""", await response.Content.ReadAsStringAsync(Ct), StringComparison.Ordinal);
    }

    [GeneratedRegex("""(?<=action=")[^"]+""")]
    private static partial Regex FormAction();
}
