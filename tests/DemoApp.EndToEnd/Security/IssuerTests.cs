using System.Net;
using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Security;

/// <summary>Sign-in by OpenID Connect in a browser, at an issuer on another site.</summary>
public sealed class IssuerTests
{
    [Fact]
    public async Task SignIn_AtTheIssuer_MakesAPresenterOfWhoIsOne_UntilTheSignOut()
    {
        await using var issuer = new Issuer();
        await using var program = await DemoProgram.StartAsync(
            "0.1", $"--Presenter:Oidc:Authority={issuer.Address}", $"--Presenter:Oidc:ClientId={Issuer.Client}", $"--Presenter:Oidc:ClientSecret={Issuer.Secret}",
            "--Presenter:Oidc:Value=presenters", "--Presenter:Oidc:Name=the workshop's accounts");
        await using var browsers = await Browsers.StartAsync();

        var page = await browsers.OpenAsync($"{program.Address}admin/sign-in");
        await Browsers.KeepAsync(page, "sign-in-issuer");
        await page.GetByRole(AriaRole.Link, new() { Name = "Sign in with the workshop's accounts" }).ClickAsync();
        await page.OpenMenuAsync();
        var leave = page.GetByRole(AriaRole.Button, new() { Name = "Sign out" });
        await Expect(leave).ToBeVisibleAsync();
        var session = Assert.Single(await page.Context.CookiesAsync(), cookie => cookie.Name == "demoapp-presenter");
        Assert.Equal((true, SameSiteAttribute.Strict), (session.HttpOnly, session.SameSite));

        await leave.ClickAsync();
        await Expect(page.GetByRole(AriaRole.Link, new() { Name = "Sign in", Exact = true })).ToBeVisibleAsync();
        using var copied = new HttpRequestMessage(HttpMethod.Post, "/api/v1/operations/stop") { Headers = { { "Cookie", $"{session.Name}={session.Value}" } } };
        using var refused = await program.Http.SendAsync(copied, TestContext.Current.CancellationToken);
        Assert.Equal(HttpStatusCode.Unauthorized, refused.StatusCode);

        issuer.Person = ("<b>bob</b>", ["staff"]);
        await page.GotoAsync($"{program.Address}admin/sign-in/issuer");
        await Expect(page.GetByRole(AriaRole.Alert)).ToHaveTextAsync(
            "You signed in at the workshop's accounts as <b>bob</b>, who is not a presenter here. Its claim 'groups' has 'staff'; presenters have 'presenters'.");
        Assert.DoesNotContain(await page.Context.CookiesAsync(), cookie => cookie.Name == "demoapp-presenter");
        issuer.Person = ("bob", []);
        await page.GotoAsync($"{program.Address}admin/sign-in/issuer");
        await Expect(page.GetByRole(AriaRole.Alert)).ToContainTextAsync("The issuer sent no claim 'groups'.");
        // A group as Keycloak sends it.
        issuer.Person = ("bob", ["/presenters"]);
        await page.GotoAsync($"{program.Address}admin/sign-in/issuer");
        await page.OpenMenuAsync();
        await Expect(leave).ToBeVisibleAsync();

        await page.GotoAsync($"{program.Address}admin/sign-in/issuer?page=drill");
        await page.WaitForURLAsync("**/drill");

        issuer.Refusal = "Invalid parameter: redirect_uri";
        await page.GotoAsync($"{program.Address}admin/sign-in/issuer");
        await Expect(page.GetByRole(AriaRole.Alert)).ToContainTextAsync(
            "rejected the sign-in request (invalid_request: Invalid parameter: redirect_uri). Check the client id, the client secret and "
            + $"the redirect URI {program.Address}admin/signed-in.");

        using var again = await program.Http.GetAsync(new Uri("/admin/signed-in?code=guessed&state=guessed", UriKind.Relative), TestContext.Current.CancellationToken);
        Assert.Equal(HttpStatusCode.Unauthorized, again.StatusCode);
        Assert.DoesNotContain(Issuer.Secret, program.Output, StringComparison.Ordinal);
    }
}
