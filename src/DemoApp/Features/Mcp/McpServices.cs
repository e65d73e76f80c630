using DemoApp.Features.Mcp.Tools;
using DemoApp.Platform;
using DemoApp.Platform.Edge;
using ModelContextProtocol.AspNetCore;
using ModelContextProtocol.Protocol;
using ModelContextProtocol.Server;

namespace DemoApp.Features.Mcp;

/// <summary>Serves the Model Context Protocol at <c>/mcp</c>. Its tools use the same services as the console and the HTTP API.</summary>
internal static class McpServices
{
    private const string Path = "/mcp";

    public static void AddMcpTools(this IServiceCollection services)
    {
        // The library logs every request, and logs a caller's mistakes as errors. McpToolFilter logs the real failures.
        services.AddLogging(logging => logging.AddFilter("ModelContextProtocol", LogLevel.Critical));
        services.AddScoped<McpCaller>();
        services.AddSingleton<TimelineDigest>();
        services.AddSingleton<McpToolCatalog>();
        services.AddSingleton<McpToolFilter>();
        services.AddMcpServer(options => options.ServerInfo = new Implementation { Name = "DemoApp", Version = VersionInfo.Own.Version })
            .WithHttpTransport(transport =>
            {
                // Without sessions, consecutive requests of a client may reach different replicas.
                transport.SessionMode = HttpServerSessionMode.Stateless;
                transport.ConfigureSessionOptions = ConfigureRequest;
            });
    }

    /// <summary>
    /// A client probes for an event stream with GET, and needs 405 to go on without one. The static files' route would answer 404.
    /// </summary>
    public static void UseMcpMethodCheck(this IApplicationBuilder app) =>
        app.Use((http, next) => http.Request.Path == Path && !HttpMethods.IsPost(http.Request.Method) ? RejectMethod(http) : next(http));

    public static void MapMcpTools(this WebApplication app) =>
        app.MapMcp(Path).AddEndpointFilter(new McpAccessFilter(app.Configuration)).ExcludeFromDescription();

    private static Task ConfigureRequest(HttpContext http, McpServerOptions options, CancellationToken ct)
    {
        http.RequestServices.GetRequiredService<McpCaller>().Address = ClientAddress.Counted(http);
        options.ServerInstructions = McpInstructions.For(http);
        options.ToolCollection = [.. http.RequestServices.GetRequiredService<McpToolCatalog>().Tools];
        http.RequestServices.GetRequiredService<McpToolFilter>().AddTo(options.Filters.Request);
        return Task.CompletedTask;
    }

    private static Task RejectMethod(HttpContext http)
    {
        http.Response.StatusCode = StatusCodes.Status405MethodNotAllowed;
        http.Response.Headers.Allow = HttpMethods.Post;
        return Task.CompletedTask;
    }
}
