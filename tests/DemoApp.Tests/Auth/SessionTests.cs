using System.Net;
using System.Security.Claims;
using System.Text;
using DemoApp.Auth;
using DemoApp.Auth.Issuer;
using DemoApp.Tests.Running;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace DemoApp.Tests.Auth;

public sealed class SessionTests(RunningApplication program) : IClassFixture<RunningApplication>
{
    [Fact]
    public async Task Passcode_PastedWithSpacesAroundIt_SignsIn()
    {
        using var client = program.Client();

        using var answer = await client.SignInAsync($" {RunningApplication.Passcode} ");

        Assert.NotNull(answer.Given(SignInCalls.Cookie));
    }

    [Fact]
    public async Task Cookie_OfThePresenter_IsOutOfReachOfScriptsAndOtherSites()
    {
        using var client = program.Client();
        using var answer = await client.SignInAsync(RunningApplication.Passcode);
        Assert.Equal(HttpStatusCode.Redirect, answer.StatusCode);
        var cookie = answer.Given(SignInCalls.Cookie)!.ToLowerInvariant();
        Assert.Contains("httponly", cookie, StringComparison.Ordinal);
        Assert.Contains("samesite=strict", cookie, StringComparison.Ordinal);
        Assert.DoesNotContain("domain=", cookie, StringComparison.Ordinal);
    }

    [Fact]
    public async Task SignOut_EndsTheSession_ForACopyOfItsCookieToo()
    {
        using var client = program.Client();
        var (first, second) = (await client.CookieAsync(), await client.CookieAsync());
        Assert.True(await client.IsPresenterAsync(first));

        using var answer = await client.SendAsync(HttpMethod.Post, "/admin/sign-out", null, ("Cookie", first));

        Assert.Contains("expires=Thu, 01 Jan 1970", answer.Given(SignInCalls.Cookie), StringComparison.Ordinal);
        Assert.False(await client.IsPresenterAsync(first));
        Assert.True(await client.IsPresenterAsync(second));
    }

    [Fact]
    public async Task Link_OpenedByAPreviewFirst_LetsThePresenterIn_AndNobodyAfterwards()
    {
        var link = $"/admin/sign-in?token={program.Services.GetRequiredService<PresenterKeys>().LinkToken}";
        using var client = program.Client();
        using var preview = await client.SendAsync(HttpMethod.Get, link);
        using var fromAChat = await client.SendAsync(HttpMethod.Get, link, null, ("Sec-Fetch-Site", "cross-site"));
        var cookie = fromAChat.Given(SignInCalls.Cookie)!.Split(';')[0];
        Assert.Equal((HttpStatusCode.Redirect, HttpStatusCode.OK), (preview.StatusCode, fromAChat.StatusCode));

        Assert.True(await client.IsPresenterAsync(cookie));

        using var late = await client.SendAsync(HttpMethod.Get, link);
        Assert.Equal(HttpStatusCode.Unauthorized, late.StatusCode);
        Assert.Null(late.Given(SignInCalls.Cookie));
        Assert.True(await client.IsPresenterAsync(cookie));
    }

    [Fact]
    public async Task Cookie_ForgedOrChanged_IsNobody()
    {
        using var client = program.Client();
        var real = await client.CookieAsync();
        foreach (var cookie in new[] { $"{SignInCalls.Cookie}=presenter", real[..^4] + "AAAA", $"{SignInCalls.Cookie}=" + new string('A', 4000), $"{SignInCalls.Cookie}=%00%ff" })
        {
            Assert.False(await client.IsPresenterAsync(cookie));
        }
        Assert.True(await client.IsPresenterAsync(real));
    }

    [Fact]
    public void Session_WithoutItsMarks_DoesNotHold() =>
        Assert.False(new PresenterSessions(new(), TimeProvider.System)
            .Holds(new ClaimsPrincipal(new ClaimsIdentity([new(ClaimTypes.Name, "presenter")], "test"))));

    [Fact]
    public async Task SignIn_OutlastsTheBrowser()
    {
        using var client = program.Client();
        using var answer = await client.SignInAsync(RunningApplication.Passcode);

        var cookie = Microsoft.Net.Http.Headers.SetCookieHeaderValue.Parse(answer.Given(SignInCalls.Cookie));
        Assert.True(cookie.Expires > TimeProvider.System.GetUtcNow().AddHours(4), $"The cookie expires at '{cookie.Expires}'.");
    }

    [Theory]
    [InlineData("drill", "/drill")]
    [InlineData("//other.example", "/admin")]
    public async Task SignIn_OfAPresenter_LeadsToThePageThatWasAskedFor(string page, string path)
    {
        using var client = program.Client();
        var cookie = await client.CookieAsync();
        using var answer = await client.SendAsync(HttpMethod.Get, $"/admin/sign-in?page={page}", null, ("Cookie", cookie));

        Assert.Equal(path, $"{answer.Headers.Location}");
    }

    [Fact]
    public async Task Session_BehindAProxyWithBasicAuthentication_StillCounts()
    {
        using var client = program.Client();
        client.DefaultRequestHeaders.Authorization = new("Basic", "cm9vbTpyb29t");

        Assert.True(await client.IsPresenterAsync(await client.CookieAsync()));
    }

    [Fact]
    public async Task Token_ThatRepeatsTheWordBearer_IsToldSo()
    {
        using var client = program.Client();
        using var answer = await client.SendAsync(HttpMethod.Post, "/api/v1/check", null, ("Authorization", "Bearer Bearer passcode"));

        Assert.Contains("enter only the passcode", await answer.Content.ReadAsStringAsync(TestContext.Current.CancellationToken));
    }

    [Fact]
    public async Task SignIn_WithoutAForm_GetsTheForm()
    {
        using var client = program.Client();
        using var answer = await client.SendAsync(HttpMethod.Post, "/admin/sign-in");

        Assert.Equal(HttpStatusCode.Forbidden, answer.StatusCode);
        Assert.Contains("Please sign in with this form.", await answer.Content.ReadAsStringAsync(TestContext.Current.CancellationToken));
    }

    [Fact]
    public async Task SignInPage_WithAnIssuer_LinksToIt()
    {
        using var services = new ServiceCollection().AddSingleton(new IssuerOptions { Name = "Keycloak" })
            .AddSingleton(program.Services.GetRequiredService<PasscodeEntry>()).BuildServiceProvider();
        using var body = new MemoryStream();
        var http = new DefaultHttpContext { RequestServices = services, Response = { Body = body } };

        await SignInPages.SignIn(http, null, 200).ExecuteAsync(http);
        await http.Response.CompleteAsync();

        Assert.Contains("""href="/admin/sign-in/issuer">Sign in with Keycloak""", Encoding.UTF8.GetString(body.ToArray()));
    }
}
