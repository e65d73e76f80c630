using DemoApp.Features.Operations.Model;

namespace DemoApp.Features.Operations.Api;

/// <summary>Answers 403 for an endpoint that declares <c>RevealsCause()</c>, if the cause is hidden from the caller.</summary>
internal sealed class HiddenStoryMiddleware(RequestDelegate next, HiddenStory story, EndpointDataSource endpoints)
{
    private const string Detail =
        "The cause is hidden. Diagnose it from the symptoms, then submit it at /drill or with POST /api/v1/findings.";

    public Task InvokeAsync(HttpContext http)
    {
        if (story.IsHiddenFrom(http.User) && RevealsCause(http))
        {
            return TypedResults.Problem(Detail, statusCode: StatusCodes.Status403Forbidden, title: "Hidden").ExecuteAsync(http);
        }
        return next(http);
    }

    private bool RevealsCause(HttpContext http)
    {
        if (http.GetEndpoint() is RouteEndpoint endpoint)
        {
            return IsGuarded(endpoint);
        }

        // A caller who guesses at paths below a guarded route gets the same advice, instead of 404 or 405.
        var guardedRoutes = endpoints.Endpoints.OfType<RouteEndpoint>().Where(IsGuarded).Select(guarded => guarded.RoutePattern.RawText!);
        return HttpMethods.IsGet(http.Request.Method)
            && guardedRoutes.Any(route => http.Request.Path.StartsWithSegments(route.TrimEnd('/')));
    }

    private static bool IsGuarded(Endpoint endpoint) => endpoint.Metadata.GetMetadata<RevealsCauseMetadata>() is not null;
}

internal sealed class RevealsCauseMetadata;

internal static class HiddenStoryEndpointExtensions
{
    /// <summary>Declares that the endpoint's response names the cause of an outage, so only presenters get it in a hidden story.</summary>
    public static RouteHandlerBuilder RevealsCause(this RouteHandlerBuilder endpoint) =>
        endpoint.WithMetadata(new RevealsCauseMetadata()).ProducesProblem(StatusCodes.Status403Forbidden);
}
