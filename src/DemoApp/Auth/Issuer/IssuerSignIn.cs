using System.Security.Claims;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.Authentication.OpenIdConnect;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;

namespace DemoApp.Auth.Issuer;

/// <summary>
/// Sign-in by OpenID Connect: code flow with PKCE. What comes of it is a session like any other, with the same cookie, end and sign-out;
/// nothing of the issuer's is kept.
/// </summary>
internal static class IssuerSignIn
{
    private const string Scheme = "Issuer";
    private const string Cookie = CookieAuthenticationDefaults.AuthenticationScheme;

    public static void AddIssuer(this AuthenticationBuilder authentication) =>
        authentication.AddOpenIdConnect(Scheme, _ => { }).Services.AddOptions<OpenIdConnectOptions>(Scheme)
            .Configure<IssuerOptions>((o, issuer) =>
    {
        o.Authority = issuer.AuthorityUri.ToString();
        o.RequireHttpsMetadata = issuer.AuthorityUri.Scheme == Uri.UriSchemeHttps;
        (o.ClientId, o.ClientSecret) = (issuer.ClientId, issuer.ClientSecret);
        o.CallbackPath = "/admin/signed-in";
        o.SignInScheme = Cookie;
        o.MapInboundClaims = false;
        o.DisableTelemetry = true;
        o.GetClaimsFromUserInfoEndpoint = true;
        o.ClaimActions.MapJsonKey(issuer.Claim, issuer.Claim);
        o.Scope.Clear();
        foreach (var scope in issuer.Scope.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            o.Scope.Add(scope);
        }
        // The answer comes as a plain navigation: so the cookies that tie it to this browser need not go along with other sites' posts.
        (o.ResponseType, o.ResponseMode) = (OpenIdConnectResponseType.Code, OpenIdConnectResponseMode.Query);
        foreach (var cookie in new[] { o.CorrelationCookie, o.NonceCookie })
        {
            (cookie.SameSite, cookie.SecurePolicy) = (SameSiteMode.Lax, CookieSecurePolicy.SameAsRequest);
        }
        o.Events.OnTicketReceived = arrived =>
        {
            arrived.HandleResponse();
            return ArriveAsync(arrived.HttpContext, issuer, arrived.Principal!);
        };
        o.Events.OnRemoteFailure = failed =>
        {
            failed.HandleResponse();
            return SignInPages.SignIn(
                failed.HttpContext, $"{issuer.Name} did not sign you in. Please try again.", StatusCodes.Status401Unauthorized)
                .ExecuteAsync(failed.HttpContext);
        };
    });

    public static void MapIssuer(this IEndpointRouteBuilder admin) =>
        admin.MapGet("/sign-in/issuer", async (HttpContext http, IssuerOptions issuer) =>
    {
        try
        {
            await http.ChallengeAsync(Scheme);
            return Results.Empty;
        }
        catch (InvalidOperationException) when (!http.Response.HasStarted)
        {
            return SignInPages.SignIn(
                http, $"{issuer.Name} cannot be reached. Sign in with the passcode instead.", StatusCodes.Status503ServiceUnavailable);
        }
    });

    private static async Task ArriveAsync(HttpContext http, IssuerOptions issuer, ClaimsPrincipal user)
    {
        var name = IssuerOptions.NameOf(user);
        if (!issuer.IsPresenter(user))
        {
            await SignInPages.SignIn(
                http,
                $"You signed in at {issuer.Name} as {name}, who is not a presenter here. {issuer.Found(user)}; presenters have '{issuer.Value}'.",
                StatusCodes.Status403Forbidden).ExecuteAsync(http);
            return;
        }
        await http.BeginSessionAsync(name);
        // A redirect would still count as a visit from the issuer's site, which the presenter's cookie does not go along with.
        await SignInPages.SignedIn.ExecuteAsync(http);
    }
}
