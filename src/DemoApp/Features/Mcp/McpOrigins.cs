using System.Net;
using DemoApp.Platform.Edge;

namespace DemoApp.Features.Mcp;

/// <summary>
/// Which browsers' pages may speak to <c>/mcp</c>. Assistants are no pages and send no Origin. A page may be of another site whose name was made
/// to lead here (DNS rebinding): to the browser it is then this site's own. So the name has to be one that nobody else can have lead here.
/// </summary>
/// <param name="Named">Hosts that the settings name; empty: none.</param>
internal sealed record McpOrigins(IReadOnlyList<string> Named)
{
    private const string Setting = "Stage:Address";

    public static McpOrigins Read(IConfiguration configuration) =>
        new(Uri.TryCreate(configuration[Setting], UriKind.Absolute, out var address) ? [address.Host] : []);

    /// <returns>Null: it is let in.</returns>
    public string? Refusal(HttpRequest request)
    {
        if (!OwnPages.Sent(request))
        {
            return OwnPages.Refusal(request);
        }
        var host = request.Host.Host;
        return request.Headers.Origin.Count == 0 || IsFixed(host) || Named.Contains(host, StringComparer.OrdinalIgnoreCase)
            ? null : $"Pages of {host} may not use this address. If {host} is this site, start it with {Setting}={request.Scheme}://{request.Host}.";
    }

    /// <summary>No name server is asked for it.</summary>
    private static bool IsFixed(string host) => IPAddress.TryParse(host, out _) || host.Equals("localhost", StringComparison.OrdinalIgnoreCase);
}
