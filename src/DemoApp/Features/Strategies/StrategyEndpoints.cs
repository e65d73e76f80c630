using DemoApp.Auth;
using DemoApp.Features.Operations.Api;
using DemoApp.Redis;
using Microsoft.AspNetCore.Http.HttpResults;

namespace DemoApp.Features.Strategies;

/// <summary>Reading is everyone's, beginning and ending the presenter's.</summary>
internal static class StrategyEndpoints
{
    public static IServiceCollection AddStrategies(this IServiceCollection services)
    {
        services.AddSingleton<OutageHistory>();
        services.AddSingleton<StrategyLab>();
        services.AddHostedService(s => s.GetRequiredService<StrategyLab>());
        return services;
    }

    public static void MapStrategies(this IEndpointRouteBuilder app)
    {
        var group = app.MapGroup("/api/v1/strategies").WithTags("Strategies");
        group.MapGet("/", (StrategyLab lab, HttpContext http) =>
        {
            http.Response.Headers.CacheControl = "no-store";
            return TypedResults.Ok(lab.View);
        }).RevealsCause().WithSummary(
            "Returns the current or last comparison of the three routes and the client's defaults under the same light traffic.");
        group.MapPost("/{site}", StartAsync).RequireAuthorization(Presenter.Policy).ProducesProblem(404)
            .WithSummary("Starts a comparison for a site, and ends the current one. A break starts one automatically.");
        // For a bare return value, the generated handler would prepare its JSON contract at startup.
        group.MapDelete("/", async (StrategyLab lab, CancellationToken ct) => TypedResults.Ok(await lab.EndAllAsync(ct)))
            .RequireAuthorization(Presenter.Policy).WithSummary("Ends the current comparison.");
    }

    private static async Task<Results<Ok<StrategiesView>, ProblemHttpResult>> StartAsync(
        string site, StrategyLab lab, TestdbSites sites, CancellationToken ct) =>
        sites.Find(site) is { } found
            ? TypedResults.Ok(await lab.BeginAsync(found.Config, ct))
            : TypedResults.Problem(sites.DescribeUnknown(site), statusCode: 404, title: "No such site");
}
