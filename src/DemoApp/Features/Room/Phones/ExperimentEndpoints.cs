using DemoApp.Features.Room.Experiments;
using DemoApp.Features.Shop.Carts;
using DemoApp.Features.Shop.Writes;
using DemoApp.Platform.Edge;
using DemoApp.Redis;
using Microsoft.AspNetCore.Http.HttpResults;

namespace DemoApp.Features.Room.Phones;

/// <summary>Sends an attendee's request for the page's script, or for its form.</summary>
internal static class ExperimentEndpoints
{
    private const string Route = "/api/v1/experiment";

    public static void MapExperiment(this IEndpointRouteBuilder app)
    {
        app.MapPost(Route, SendAsync).RequireSameOrigin().HasNoPrivateText().WithTags("Shop")
            .ProducesProblem(400).ProducesProblem(409).ProducesProblem(429)
            .WithSummary("Sends one request through the client of the talk's slide. The shop's cookie identifies the caller.")
            .WithDescription("The request only reads. A form works too, and gets 303 to the shop that its field site names.");
        // Routing prefers this endpoint for the content type of a form.
        app.MapPost(Route, SendForFormAsync).RequireSameOrigin().DisableAntiforgery().ExcludeFromDescription()
            .Accepts<ExperimentForm>("application/x-www-form-urlencoded", "multipart/form-data");
    }

    private static async Task<Ok<ExperimentReply>> SendAsync(HttpContext http, ExperimentRunner runner, AttendeeWrites writes)
    {
        var request = Begin(http, runner, writes)
            ?? throw new BadHttpRequestException("The talk shows no slide of the experiment, so no request was sent.", 409);
        if (!request.IsNew)
        {
            http.Response.Headers.RetryAfter = "1";
            throw new BadHttpRequestException("Your last request is still waiting. You can send the next when it has ended.", 429);
        }
        return TypedResults.Ok(await FinishAsync(http, request));
    }

    /// <summary>A page without JavaScript may be older than the slide, and a second tap replaces the first. Neither is an error.</summary>
    private static async Task SendForFormAsync(HttpContext http, ExperimentRunner runner, AttendeeWrites writes, TestdbSites sites)
    {
        if (Begin(http, runner, writes) is { } request)
        {
            await FinishAsync(http, request);
        }
        RoomCardForm.RedirectToShop(http, sites);
    }

    /// <returns>Null if no slide of the experiment is shown.</returns>
    private static PendingRequest? Begin(HttpContext http, ExperimentRunner runner, AttendeeWrites writes)
    {
        if (runner.Current is null)
        {
            return null;
        }

        var id = CartCookie.Read(http.Request)
            ?? throw new BadHttpRequestException("A request needs the cookie named cart. Allow cookies, open the shop, and try again.");
        return runner.Send(Party.Phones, writes.Admit(http, id));
    }

    private static async Task<ExperimentReply> FinishAsync(HttpContext http, PendingRequest request)
    {
        var (store, slide, result) = await request.Ended.WaitAsync(http.RequestAborted);
        var own = ExperimentCookie.Read(http.Request, store).With(slide, result);
        ExperimentCookie.Give(http, store.Talk, own);
        return own.Describe(slide)!;
    }

    /// <param name="Site">The cluster whose shop has the form.</param>
    private sealed record ExperimentForm(string? Site);
}
