using System.Globalization;
using System.Security.Claims;
using System.Security.Cryptography;
using System.Text;
using DemoApp.Platform.Background;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;

namespace DemoApp.Auth;

/// <summary>
/// The sign-ins by cookie. The cookie carries all, and so would a copy of it after the sign-out: therefore those that were signed out
/// are remembered until none of their cookies could be valid.
/// </summary>
internal sealed class PresenterSessions(PresenterOptions options, TimeProvider time, ILogger<PresenterSessions>? logger = null)
{
    /// <summary>However busy: a forgotten browser does not stay signed in over a second day.</summary>
    public static readonly TimeSpan Longest = TimeSpan.FromHours(24);

    private const string Session = "session";
    private const string Began = "began";
    private const string Link = "link";
    private const string Passcode = "passcode";

    private readonly string passcodeHash = Hash(options.Passcode);
    private readonly string noPasscodeHash = Hash("");
    private readonly Lock gate = new();
    private readonly ErrorBoundary boundary = new(logger);
    private readonly Dictionary<string, DateTimeOffset> ended = [];

    /// <summary>Raised for a sign-in that was ended here, with the time until which it must be remembered.</summary>
    public event Action<string, DateTimeOffset>? Ended;

    /// <param name="name">Who it is, as the operations show it.</param>
    /// <param name="link">The mark of the one-time link it came by; null: it came another way.</param>
    public ClaimsPrincipal Begin(string scheme, string name = Presenter.AnyName, string? link = null)
    {
        var principal = Presenter.Principal(scheme, name);
        var identity = (ClaimsIdentity)principal.Identity!;
        identity.AddClaims(
        [
            new(Session, RandomNumberGenerator.GetHexString(16, lowercase: true)),
            new(Began, time.GetUtcNow().ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture)),
            .. link is null ? [] : new Claim[] { new(Link, link) },
        ]);
        if (DependsOnPasscode(principal))
        {
            identity.AddClaim(new(Passcode, GetPasscodeHash(principal)));
        }
        return principal;
    }

    public void End(ClaimsPrincipal user)
    {
        if (user.FindFirst(Session)?.Value is not { } session)
        {
            return;
        }
        var until = time.GetUtcNow() + Longest;
        Learn(session, until);
        boundary.Notify(Ended, session, until);
    }

    /// <summary>Remembers a sign-in that was ended here or elsewhere.</summary>
    public void Learn(string session, DateTimeOffset until)
    {
        var now = time.GetUtcNow();
        lock (gate)
        {
            foreach (var old in ended.Where(one => one.Value <= now).Select(one => one.Key).ToList())
            {
                ended.Remove(old);
            }
            if (until > now)
            {
                ended[session] = until;
            }
        }
    }

    public bool Holds(ClaimsPrincipal user)
    {
        if (user.FindFirst(Session)?.Value is not { } session
            || !long.TryParse(user.FindFirst(Began)?.Value, NumberStyles.None, CultureInfo.InvariantCulture, out var began)
            || time.GetUtcNow() - DateTimeOffset.FromUnixTimeSeconds(began) >= Longest)
        {
            return false;
        }
        lock (gate)
        {
            return !ended.ContainsKey(session);
        }
    }

    /// <summary>Asked with every request that brings the cookie.</summary>
    public static Task CheckAsync(CookieValidatePrincipalContext context)
    {
        var sessions = context.HttpContext.RequestServices.GetRequiredService<PresenterSessions>();
        if (context.Principal is { } signedIn && sessions.HasOtherPasscode(signedIn))
        {
            // The browser keeps the cookie, because during a rolling update it may be this replica that has the old passcode.
            context.RejectPrincipal();
            return Task.CompletedTask;
        }
        if (context.Principal is { } user && sessions.Holds(user))
        {
            if (user.FindFirst(Link)?.Value is { } mark)
            {
                context.HttpContext.RequestServices.GetRequiredService<PresenterKeys>().Use(mark);
            }
            return Task.CompletedTask;
        }
        context.RejectPrincipal();
        return context.HttpContext.SignOutAsync(context.Scheme.Name);
    }

    /// <summary>The users of an issuer have names, and do not depend on the passcode.</summary>
    private static bool DependsOnPasscode(ClaimsPrincipal user) => user.Identity?.Name == Presenter.AnyName;

    private static string Hash(string text) => Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    private bool HasOtherPasscode(ClaimsPrincipal user) =>
        DependsOnPasscode(user) && user.FindFirst(Passcode)?.Value != GetPasscodeHash(user);

    /// <summary>
    /// A session ends when this value changes. A generated passcode changes with every start, which ends the sessions of all who were told
    /// it. Whoever used the link sits at the terminal, and stays signed in until a passcode is configured.
    /// </summary>
    private string GetPasscodeHash(ClaimsPrincipal user) =>
        !options.IsOwn && user.FindFirst(Link) is not null ? noPasscodeHash : passcodeHash;
}
