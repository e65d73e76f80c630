using System.Security.Claims;
using DemoApp.Kubernetes;

namespace DemoApp.Auth;

/// <summary>The presenter as a principal, and who was let in without being one.</summary>
internal static class Presenter
{
    public const string Policy = "presenter";

    /// <summary>Of whoever knows the passcode.</summary>
    public const string AnyName = "presenter";

    private const string Role = "presenter";
    private const string Missing = "missing";

    public static ClaimsPrincipal Principal(string scheme, string name = AnyName) =>
        new(new ClaimsIdentity([new(ClaimTypes.Name, name), new(ClaimTypes.Role, Role)], scheme));

    /// <summary>Known, and no presenter.</summary>
    /// <param name="why">The right that is missing, as a sentence.</param>
    public static ClaimsPrincipal Nobody(string scheme, string why) => new(new ClaimsIdentity([new(Missing, why)], scheme));

    public static bool IsPresenter(this ClaimsPrincipal user) => user.Identity is { IsAuthenticated: true } && user.IsInRole(Role);

    public static string? MissingRight(this ClaimsPrincipal user) => user.FindFirst(Missing)?.Value;

    /// <summary>The token of a cluster by which the caller was let in; null: by the passcode or a sign-in.</summary>
    public static ClusterToken? Token(this ClaimsPrincipal user) => (user.Identity as ClaimsIdentity)?.BootstrapContext as ClusterToken;

    /// <summary>
    /// Whether the Authorization header is meant for DemoApp. A browser adds basic authentication by itself, for a proxy.
    /// </summary>
    public static bool HasToken(this HttpRequest request) =>
        request.Headers.Authorization is [{ } header, ..] && !header.StartsWith("Basic ", StringComparison.OrdinalIgnoreCase);
}
