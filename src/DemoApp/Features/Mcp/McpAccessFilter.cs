using DemoApp.Auth;
using DemoApp.Platform.Edge;

namespace DemoApp.Features.Mcp;

/// <summary>Rejects requests to <c>/mcp</c> that come from a foreign web page, carry invalid credentials, or are not JSON.</summary>
internal sealed class McpAccessFilter(IConfiguration configuration) : IEndpointFilter
{
    private const string Setting = HostCheckMiddleware.PublicAddressSetting;
    private readonly LocalHostNames names = new(configuration);
    private readonly string? publicHost = Uri.TryCreate(configuration[Setting], UriKind.Absolute, out var address) ? address.Host : null;

    public async ValueTask<object?> InvokeAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        var http = context.HttpContext;
        if (CheckOrigin(http.Request) is { } error)
        {
            return TypedResults.Problem(error, statusCode: StatusCodes.Status403Forbidden, title: "Cross-site request");
        }
        if (!http.Request.HasJsonContentType())
        {
            return TypedResults.Problem(
                "Send the request as JSON, with Content-Type: application/json.", statusCode: StatusCodes.Status415UnsupportedMediaType);
        }

        // A wrong passcode gets 401. Treating the caller as anonymous would look like a server that has only read-only tools.
        return http.Request.HasToken() && http.User.Identity?.IsAuthenticated != true
            ? TypedResults.Challenge()
            : await next(context);
    }

    /// <returns>Why the request is rejected, or null if it is allowed.</returns>
    private string? CheckOrigin(HttpRequest request)
    {
        if (!OwnPages.Sent(request))
        {
            return OwnPages.Refusal(request);
        }
        // DNS rebinding makes a foreign page look same-origin, so a browser must also use a trusted host. Assistants send no Origin.
        var host = request.Host.Host;
        return request.Headers.Origin.Count == 0 || IsTrusted(request)
            ? null
            : $"Pages from {host} may not use this address. If it is this site, set {Setting}={request.Scheme}://{request.Host}.";
    }

    private bool IsTrusted(HttpRequest request) =>
        names.IsLocalOrAddress(request) || request.Host.Host.Equals(publicHost, StringComparison.OrdinalIgnoreCase);
}
