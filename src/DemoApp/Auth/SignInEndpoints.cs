using System.Globalization;
using DemoApp.Auth.Issuer;
using DemoApp.Platform.Edge;
using DemoApp.Platform.Targets;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace DemoApp.Auth;

/// <summary>The presenter's way in and out.</summary>
internal static class SignInEndpoints
{
    private const string Scheme = CookieAuthenticationDefaults.AuthenticationScheme;

    public static void MapSignIn(this IEndpointRouteBuilder app)
    {
        var admin = app.MapGroup("/admin").ExcludeFromDescription();
        admin.MapGet("/sign-in", SignInPageAsync);
        admin.MapPost("/sign-in", SignInAsync).DisableAntiforgery();
        admin.MapPost("/sign-out", SignOutAsync).DisableAntiforgery();
        if (app.ServiceProvider.GetService<IssuerOptions>() is not null)
        {
            admin.MapIssuer();
        }
        app.MapGet("/api/v1/me", (HttpContext http) =>
        {
            http.Response.Headers.CacheControl = "no-store";
            return TypedResults.Ok(new Me(http.User.IsPresenter()));
        }).WithTags("Presenter").WithSummary("Returns whether the caller is signed in as the presenter.");
    }

    private static async Task<IResult> SignInPageAsync(HttpContext http, PresenterKeys keys, string? token)
    {
        var target = SignInTarget.From(http.Request);
        if (http.User.IsPresenter())
        {
            return target.Redirect();
        }
        if (token is null)
        {
            return SignInPages.SignIn(http, null, StatusCodes.Status200OK);
        }
        // Nobody guesses 128 bits: the link does not wait, and lets the presenter in while others behind the same address try passcodes.
        if (keys.MarkOf(token) is not { } mark)
        {
            return SignInPages.SignIn(
                http, "This sign-in link was already used, or is from an earlier start. Sign in with the passcode instead.",
                StatusCodes.Status401Unauthorized);
        }
        await http.BeginSessionAsync(Presenter.AnyName, mark);
        // Clicked in a chat, a redirect would still count as a visit from there, which the presenter's cookie does not go along with.
        return OwnPages.Sent(http.Request) ? target.Redirect() : SignInPages.SignedIn(target);
    }

    private static async Task<IResult> SignInAsync(
        HttpContext http, PresenterKeys keys, PasscodeEntry entry, GuessLimit guesses, KnownBrowsers browsers)
    {
        if (!entry.IsAllowed(http.Request))
        {
            return SignInPages.SignIn(http, "DemoApp does not take the passcode at this address.", StatusCodes.Status403Forbidden);
        }
        var client = browsers.GetClientKey(http);
        if (!OwnPages.Sent(http.Request))
        {
            return SignInPages.SignIn(http, OwnPages.Refusal(http.Request), StatusCodes.Status403Forbidden);
        }
        if (!http.Request.HasFormContentType)
        {
            return SignInPages.SignIn(http, "Please sign in with this form.", StatusCodes.Status403Forbidden);
        }
        if (guesses.MustWait(client) is { } before)
        {
            return Waiting(http, before);
        }
        var form = await http.Request.ReadFormAsync(http.RequestAborted);
        var right = keys.IsPasscode(form["passcode"].ToString().Trim());
        if (guesses.Take(client, right) is { } wait)
        {
            return Waiting(http, wait);
        }
        if (!right)
        {
            var advice = http.FindTeam() is { } team
                ? $"Use the one on the sheet of {team}. If that is not your team, open the address on your own sheet."
                : "Use the one printed at startup, or the setting Presenter:Passcode.";
            return SignInPages.SignIn(http, $"Wrong passcode. {advice}", StatusCodes.Status401Unauthorized);
        }
        await http.BeginSessionAsync(Presenter.AnyName);
        browsers.Remember(http);
        return SignInTarget.From(http.Request).Redirect();
    }

    /// <summary>Signs in, whichever way the presenter was known.</summary>
    /// <param name="link">The mark of the link it came by.</param>
    public static Task BeginSessionAsync(this HttpContext http, string name, string? link = null) => http.SignInAsync(
        Scheme, http.RequestServices.GetRequiredService<PresenterSessions>().Begin(Scheme, name, link),
            new AuthenticationProperties { IsPersistent = true });

    private static async Task<IResult> SignOutAsync(HttpContext http, PresenterSessions sessions)
    {
        if (!OwnPages.Sent(http.Request))
        {
            return OwnPages.Problem(http.Request);
        }
        sessions.End(http.User);
        await http.SignOutAsync(Scheme);
        return TypedResults.LocalRedirect("~/admin");
    }

    private static IResult Waiting(HttpContext http, TimeSpan wait)
    {
        http.Response.Headers.RetryAfter = Math.Ceiling(wait.TotalSeconds).ToString(CultureInfo.InvariantCulture);
        var advice = http.FindTeam() is null ? "or use the sign-in link" : "with the passcode on your team's sheet";
        return SignInPages.SignIn(
            http, $"Too many wrong passcodes. Try again in {Math.Ceiling(wait.TotalSeconds)} seconds, {advice}.",
            StatusCodes.Status429TooManyRequests);
    }
}

/// <param name="Presenter">Whether the caller is the presenter.</param>
internal sealed record Me(bool Presenter);
