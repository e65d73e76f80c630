using System.Globalization;
using System.Text.Encodings.Web;
using DemoApp.Platform.Edge;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace DemoApp.Auth;

/// <summary>For scripts: the passcode as bearer token, or a token of the cluster where those are let in.</summary>
internal sealed class PresenterBearerHandler(
    IOptionsMonitor<AuthenticationSchemeOptions> options, ILoggerFactory loggers, UrlEncoder encoder, PresenterKeys keys,
    GuessLimit guesses, ClusterTokens tokens, PresenterOptions presenter)
    : AuthenticationHandler<AuthenticationSchemeOptions>(options, loggers, encoder)
{
    public const string Bearer = "Bearer ";

    protected override async Task<AuthenticateResult> HandleAuthenticateAsync()
    {
        var header = Request.Headers.Authorization.ToString();
        if (!header.StartsWith(Bearer, StringComparison.OrdinalIgnoreCase))
        {
            return AuthenticateResult.NoResult();
        }
        var (token, address) = (header[Bearer.Length..].Trim(), Context.Connection.RemoteIpAddress);
        var right = keys.IsPasscode(token);
        // A token of the cluster is a wrong passcode until the cluster has said whose it is: so nobody has it asked about more.
        if (guesses.Take(address, right) is not null)
        {
            return AuthenticateResult.Fail("too many wrong passcodes");
        }
        if (right)
        {
            return AuthenticateResult.Success(new(Presenter.Principal(Scheme.Name), Scheme.Name));
        }
        if (!tokens.AreLetIn || await tokens.FindAsync(token, Scheme.Name, Context.RequestAborted) is not { } user)
        {
            return AuthenticateResult.Fail("wrong passcode");
        }
        guesses.Forgive(address);
        return AuthenticateResult.Success(new(user, Scheme.Name));
    }

    protected override Task HandleChallengeAsync(AuthenticationProperties properties)
    {
        if (guesses.MustWait(Context.Connection.RemoteIpAddress) is { } wait && Request.HasToken())
        {
            Response.Headers.RetryAfter = Math.Ceiling(wait.TotalSeconds).ToString(CultureInfo.InvariantCulture);
            return ProblemAsync(429, "Too many attempts", "Too many wrong passcodes from this address. Wait, then try again.");
        }
        Response.Headers.WWWAuthenticate = "Bearer";
        var token = tokens.AreLetIn ? " or your cluster token" : "";
        var header = Request.Headers.Authorization.ToString();
        if (header.StartsWith("Bearer Bearer ", StringComparison.OrdinalIgnoreCase))
        {
            return ProblemAsync(401, "Wrong passcode", "The header says Bearer twice. In Swagger's Authorize, enter only the passcode.");
        }
        if (header.StartsWith("Bearer ", StringComparison.OrdinalIgnoreCase))
        {
            var audience = tokens.AreLetIn ? $" A cluster token needs the audience {presenter.TokenAudience}." : "";
            return ProblemAsync(
                401, "Wrong passcode", $"The passcode{token} is wrong. DemoApp prints its passcode, unless you set one.{audience}");
        }
        return ProblemAsync(401, "Sign in first",
            $"Only the presenter can do this. Sign in at /admin, or send the passcode{token} as a bearer token.");
    }

    protected override Task HandleForbiddenAsync(AuthenticationProperties properties) => Context.User.MissingRight() is { } missing
        ? ProblemAsync(403, "Not allowed", $"{char.ToUpperInvariant(missing[0])}{missing[1..]}.")
        : ProblemAsync(403, "Cross-site request", OwnPages.Refusal(Request));

    private Task ProblemAsync(int status, string title, string detail) =>
        TypedResults.Problem(detail, statusCode: status, title: title).ExecuteAsync(Context);
}
