using System.Text.Json.Serialization;
using DemoApp.Auth;
using DemoApp.Features.Audience;
using Microsoft.AspNetCore.Http.HttpResults;

namespace DemoApp.Features.Stage;

/// <summary>How often the room's pages refresh themselves: known to all, set by the presenter.</summary>
internal static class RefreshEndpoints
{
    public static void MapRefresh(this IEndpointRouteBuilder app)
    {
        var refresh = app.MapGroup("/api/v1/audience/refresh").WithTags("Live");
        refresh.MapGet("/", (RefreshRate rate, HttpContext http) =>
        {
            http.Response.Headers.CacheControl = "no-store";
            return TypedResults.Ok(new Refresh(rate.Seconds));
        }).WithSummary("Returns how often shop pages refresh themselves, in seconds; 0 means never.");
        refresh.MapPut("/", Set).RequireAuthorization(Presenter.Policy).ProducesProblem(400).ProducesProblem(422)
            .WithSummary("Sets how often shop pages refresh themselves. The rate survives a restart.");
    }

    private static Results<Ok<Refresh>, ProblemHttpResult> Set(Refresh wanted, RefreshRate rate)
    {
        if (wanted.Seconds is < 0 or > RefreshRate.Most)
        {
            return TypedResults.Problem(
                $"seconds is {wanted.Seconds}. Use a whole number from 0 (never) to {RefreshRate.Most}.",
                statusCode: 422, title: "Invalid refresh rate");
        }
        rate.Choose(wanted.Seconds);
        return TypedResults.Ok(wanted);
    }
}

/// <param name="Seconds">The time between a shop page's automatic refreshes. 0 means never.</param>
internal sealed record Refresh([property: JsonRequired] int Seconds);
