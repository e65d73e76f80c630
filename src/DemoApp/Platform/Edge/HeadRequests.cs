namespace DemoApp.Platform.Edge;

/// <summary>
/// Answers HEAD wherever GET is mapped (RFC 9110, section 9.3.2), because monitors and load balancers use it. Later middleware sees a GET.
/// Kestrel remembers the original method and sends no body.
/// </summary>
internal static class HeadRequests
{
    private static readonly object ItemKey = new();

    /// <summary>Must run before routing, which has no endpoints for HEAD.</summary>
    public static void UseHeadRequests(this WebApplication app) => app.Use(
        (http, next) => HttpMethods.IsHead(http.Request.Method) ? RunAsGetAsync(http, next) : next(http));

    /// <summary>Lets a streaming endpoint end after its headers. Otherwise a HEAD request to it would never complete.</summary>
    public static bool IsHeadRequest(this HttpContext http) => http.Items.ContainsKey(ItemKey);

    public static bool IsGetOrHead(this HttpRequest request) => HttpMethods.IsGet(request.Method) || HttpMethods.IsHead(request.Method);

    private static async Task RunAsGetAsync(HttpContext http, RequestDelegate next)
    {
        http.Items[ItemKey] = true;
        http.Request.Method = HttpMethods.Get;
        try
        {
            await next(http);
        }
        finally
        {
            http.Request.Method = HttpMethods.Head;
        }
    }
}
