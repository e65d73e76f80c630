using DemoApp.Features.Live;
using DemoApp.Features.Mcp.Tools;
using Microsoft.AspNetCore.Authentication;

namespace DemoApp.Features.Mcp;

/// <summary>The Model Context Protocol at <c>/mcp</c>, by which assistants use the same engine as the console and the API.</summary>
internal static class McpServices
{
    private const string Address = "/mcp";

    public static void AddMcpTools(this IServiceCollection services, IConfiguration configuration)
    {
        // It tells of each request, and of each call of a tool that is not there as an error. What is ours to know is logged by McpToolFilter.
        services.AddLogging(logging => logging.AddFilter("ModelContextProtocol", LogLevel.Critical));
        services.AddHiddenStory(configuration);
        services.AddSingleton(McpOrigins.Read(configuration));
        services.AddSingleton<TimelineDigest>();
    }

    /// <summary>The protocol's library is loaded with the first request: no start waits for it, and who uses no assistant has no memory of it.</summary>
    public static void MapMcpTools(this WebApplication app)
    {
        if (app.Services.GetRequiredService<HiddenStory>().IsOn)
        {
            HiddenStoryFilter.Use(app);
        }
        // Clients ask by GET whether there is a stream for them, and go on without one by this answer alone. Else a file would be looked for.
        app.Use((http, next) => http.Request.Path == Address && !HttpMethods.IsPost(http.Request.Method) ? OnlyPost(http) : next(http));
        var server = new Lazy<RequestDelegate>(() => McpServerSetup.Build(app.Services));
        app.MapPost(Address, http => AnswerAsync(http, server)).ExcludeFromDescription();
    }

    private static Task OnlyPost(HttpContext http)
    {
        http.Response.StatusCode = StatusCodes.Status405MethodNotAllowed;
        http.Response.Headers.Allow = HttpMethods.Post;
        return Task.CompletedTask;
    }

    private static Task AnswerAsync(HttpContext http, Lazy<RequestDelegate> server)
    {
        if (http.RequestServices.GetRequiredService<McpOrigins>().Refusal(http.Request) is { } refusal)
        {
            return TypedResults.Problem(refusal, statusCode: 403, title: "Cross-site request").ExecuteAsync(http);
        }
        // Whoever sends a passcode means to be the presenter: a wrong one must not look like a server that can only be read.
        return http.Request.Headers.Authorization.Count > 0 && http.User.Identity?.IsAuthenticated != true
            ? http.ChallengeAsync() : server.Value(http);
    }
}
