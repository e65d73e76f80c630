using DemoApp.Features.Audience;
using DemoApp.Platform.Edge;

namespace DemoApp.Features.Experiments;

internal static class ExperimentEndpoints
{
    /// <remarks>A form with the field site will get 303 to that cluster's shop.</remarks>
    public static void MapExperiment(this IEndpointRouteBuilder app) =>
        app.MapPost("/api/v1/experiment", () => TypedResults.Problem("No slide of the experiment is shown.", statusCode: 409))
            .RequireSameOrigin().WithTags("Shop").Produces<ExperimentReply>().ProducesProblem(400).ProducesProblem(409).ProducesProblem(429)
            .WithSummary("Sends one request through the client of the talk's slide. The shop's cookie identifies the caller.");
}
