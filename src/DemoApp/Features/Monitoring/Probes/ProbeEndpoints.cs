using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using DemoApp.Features.Operations.Model;
using DemoApp.Platform;
using Microsoft.AspNetCore.Http.HttpResults;

namespace DemoApp.Features.Monitoring.Probes;

/// <summary>What a platform asks of the program.</summary>
internal static class ProbeEndpoints
{
    /// <summary>Never part of a page, so a version keeps its plus sign.</summary>
    private static readonly JsonSerializerOptions Web = new(JsonSerializerDefaults.Web)
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        // TypedResults.Json would set a missing resolver, which throws if another request has just used the options.
        TypeInfoResolver = new DefaultJsonTypeInfoResolver(),
    };

    public static void AddProbes(this IServiceCollection services)
    {
        services.AddSingleton<Readiness>();
        services.AddSingleton<HealthReport>();
    }

    public static void MapProbes(this IEndpointRouteBuilder app)
    {
        var probes = app.MapGroup("").WithTags("Probes");
        probes.MapGet("/livez", () => TypedResults.Text("ok")).Produces<string>(200, "text/plain")
            .WithSummary("Returns 200 while the process is running.");
        probes.MapGet("/readyz", Ready).Produces<string>(200, "text/plain").Produces<string>(503, "text/plain")
            .WithSummary("Returns 200 while pages can be served, even if testdb is down; 503 during startup and shutdown.");
        probes.MapGet("/health", Health).Produces<HealthDocument>(200, HealthDocument.ContentType)
            .WithSummary("Returns the health of the program's dependencies, as health+json: pass or warn. Always 200.");
        probes.MapGet("/version", () => TypedResults.Ok(VersionInfo.Own)).WithSummary("Returns the version and its commit.");
    }

    private static ContentHttpResult Ready(Readiness readiness) => readiness.Fault() is { } fault
        ? TypedResults.Text(fault, statusCode: StatusCodes.Status503ServiceUnavailable)
        : TypedResults.Text("ok");

    private static JsonHttpResult<HealthDocument> Health(HealthReport health, HiddenStory story, HttpContext http)
    {
        http.Response.Headers.CacheControl = "no-store";
        return TypedResults.Json(health.Read(story.IsHiddenFrom(http.User)), Web, HealthDocument.ContentType);
    }
}
