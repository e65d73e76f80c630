namespace DemoApp.Platform.Edge;

/// <summary>
/// HEAD is answered wherever GET is (RFC 9110, section 9.3.2): monitors and load balancers ask so whether the program lives. Everything
/// further in sees a GET. Kestrel knows what was really asked and sends no body.
/// </summary>
internal static class HeadRequests
{
    private static readonly object Mark = new();

    /// <summary>Before the routing, which would find nothing for HEAD.</summary>
    public static void UseHeadRequests(this WebApplication app) => app.Use(
        (http, next) => HttpMethods.IsHead(http.Request.Method) ? AsGetAsync(http, next) : next(http));

    /// <summary>For a stream, which would go on for as long as the client waits for its end.</summary>
    public static bool WantsHeadersOnly(this HttpContext http) => http.Items.ContainsKey(Mark);

    private static async Task AsGetAsync(HttpContext http, RequestDelegate next)
    {
        http.Items[Mark] = true;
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
