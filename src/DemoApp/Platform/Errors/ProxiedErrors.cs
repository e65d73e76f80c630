namespace DemoApp.Platform.Errors;

/// <summary>
/// Gets a fail page past a proxy that replaces the body of a 504, as Cloudflare does. A browser that has noticed this asks for the page
/// with <c>?errors=200</c>. The true status then travels in a header, from which the service worker restores it.
/// </summary>
internal static class ProxiedErrors
{
    public const string StatusHeader = "X-DemoApp-Status";

    /// <summary>wwwroot/js/shared/reload.js tests whether this body arrives.</summary>
    public static void MapProxyCheck(this IEndpointRouteBuilder app) => app
        .MapGet("/proxy-check", () => TypedResults.Text("ok", statusCode: StatusCodes.Status504GatewayTimeout))
        .ExcludeFromDescription().DisableHttpMetrics().ShortCircuit();

    /// <summary>Returns the status with which to send a fail page.</summary>
    public static int Wrap(HttpContext context, int status)
    {
        if (context.Request.Query["errors"] != "200")
        {
            return status;
        }
        context.Response.Headers[StatusHeader] = $"{status}";
        return StatusCodes.Status200OK;
    }

    /// <summary>Returns the status that the attendee saw, which is the one to count.</summary>
    public static int ShownStatus(this HttpResponse response) =>
        int.TryParse(response.Headers[StatusHeader], out var status) ? status : response.StatusCode;
}
