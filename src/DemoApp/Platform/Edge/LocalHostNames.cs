using System.Net;

namespace DemoApp.Platform.Edge;

/// <summary>Knows the host names that always mean this machine, so that no stranger can point one of them elsewhere or at us.</summary>
internal sealed class LocalHostNames(IConfiguration configuration)
{
    private readonly string? codespace = configuration["CODESPACE_NAME"];
    private readonly string? codespaceDomain = configuration["GITHUB_CODESPACES_PORT_FORWARDING_DOMAIN"];

    /// <summary>Returns whether the request's Host is a loopback address, a name for one, or this dev container's own name.</summary>
    public bool IsLocal(HttpRequest request)
    {
        var host = request.Host.Host;
        if (IPAddress.TryParse(host, out var address))
        {
            return IPAddress.IsLoopback(address);
        }

        // A final dot only says that the name is complete.
        var name = host.TrimEnd('.');
        return name.Equals("localhost", StringComparison.OrdinalIgnoreCase)
            || name.EndsWith(".localhost", StringComparison.OrdinalIgnoreCase)
            || IsOwnCodespace(name, request.HttpContext.Connection.LocalPort);
    }

    /// <summary>Returns whether the request's Host rules out DNS rebinding, which needs a name that the other site controls.</summary>
    public bool IsLocalOrAddress(HttpRequest request) => IPAddress.IsValid(request.Host.Host) || IsLocal(request);

    /// <summary>GitHub Codespaces forwards each loopback port of a dev container under a name of this form, and only by HTTPS.</summary>
    private bool IsOwnCodespace(string host, int port) =>
        codespace is not null && host.Equals($"{codespace}-{port}.{codespaceDomain}", StringComparison.OrdinalIgnoreCase);
}
