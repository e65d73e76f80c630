using System.Security.Claims;
using DemoApp.Kubernetes;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Options;

namespace DemoApp.Auth.Issuer;

/// <summary>Section <c>Presenter:Oidc</c>: whose sign-ins are let in beside the passcode, and which of them are presenters.</summary>
/// <param name="Claim">What tells a presenter: of several values one must be <paramref name="Value"/>.</param>
internal sealed record IssuerOptions(
    Uri Authority, string ClientId, string? ClientSecret, string Claim, string Value, string Name, IReadOnlyList<string> Scopes)
{
    private const string Section = "Presenter:Oidc";
    private const int MostShown = 5;
    private static readonly string[] NameClaims = ["preferred_username", "email", "name", "sub"];

    /// <returns>Null: nobody is let in so.</returns>
    /// <exception cref="OptionsValidationException">Something is missing, or the issuer would be asked in the open.</exception>
    public static IssuerOptions? Read(IConfiguration configuration)
    {
        var section = configuration.GetSection(Section);
        if (!section.Exists())
        {
            return null;
        }
        var mistakes = new List<string>();
        if (!Uri.TryCreate(section["Authority"], UriKind.Absolute, out var authority)
            || !(authority.Scheme == Uri.UriSchemeHttps || (authority.Scheme == Uri.UriSchemeHttp && authority.IsLoopback)))
        {
            mistakes.Add($"{Section}:Authority is '{section["Authority"]}'. Use the issuer's https address.");
        }
        var (client, value) = (Required("ClientId"), Required("Value"));
        return mistakes.Count > 0
            ? throw new OptionsValidationException(Section, typeof(IssuerOptions), mistakes)
            : new(
                authority!, client, section["ClientSecret"], section["Claim"] ?? "groups", value, section["Name"] ?? authority!.Host,
                (section["Scope"] ?? "openid profile").Split(' ', StringSplitOptions.RemoveEmptyEntries));

        string Required(string key)
        {
            if (section[key]?.Trim() is { Length: > 0 } text)
            {
                return text;
            }
            mistakes.Add(key == "Value"
                ? $"{Section}:Value is empty. Set it to the value that presenters have in the claim '{section["Claim"] ?? "groups"}': "
                    + "without it, every user of the issuer would be a presenter."
                : $"{Section}:{key} is empty.");
            return "";
        }
    }

    /// <summary>Keycloak names a group by its path, <c>/presenters</c>, unless told otherwise.</summary>
    public bool IsPresenter(ClaimsPrincipal user) => user.FindAll(Claim).Any(claim => claim.Value == Value || claim.Value == $"/{Value}");

    /// <summary>What came instead of <see cref="Value"/>, for whoever has to set it right.</summary>
    public string Found(ClaimsPrincipal user)
    {
        var values = user.FindAll(Claim).Select(claim => $"'{PlainText.Of(claim.Value)}'").Take(MostShown + 1).ToList();
        return values.Count switch
        {
            // Entra ID: above 200 groups the token only says where to ask for them.
            0 when user.HasClaim(claim => claim.Type is "_claim_names" or "hasgroups") =>
                $"Your account is in too many groups for '{Claim}' to be sent. Use an app role instead",
            0 => $"The issuer sent no claim '{Claim}'. Its client has to be set up to send it",
            > MostShown => $"Its claim '{Claim}' has {string.Join(", ", values.Take(MostShown))} and more",
            _ => $"Its claim '{Claim}' has {string.Join(", ", values)}",
        };
    }

    public static string NameOf(ClaimsPrincipal user) =>
        PlainText.Of(NameClaims.Select(claim => user.FindFirst(claim)?.Value).FirstOrDefault(name => !string.IsNullOrWhiteSpace(name))
            ?? "somebody");
}
