using DemoApp.Auth;
using DemoApp.Features.Operations.Api;
using DemoApp.Platform.Edge;
using Microsoft.AspNetCore.Http.HttpResults;

namespace DemoApp.Features.Reports.Findings;

internal static class FindingEndpoints
{
    public static void MapFindings(this IEndpointRouteBuilder app)
    {
        app.MapPost("/api/v1/findings", Submit).WithTags("Report").AddEndpointFilter(OperationEndpoints.RefusedAsync)
            .ProducesProblem(400).ProducesProblem(403).ProducesProblem(409).ProducesProblem(422)
            .WithSummary("Submits what you think caused a hidden outage. The report compares it with the actual cause.");
        app.MapGet("/api/v1/findings", (FindingRounds rounds) => rounds.Current).WithTags("Report")
            .WithSummary("Returns how many teams have answered, and after the reveal the answer and the verdicts.");
        app.MapPost("/api/v1/findings/reveal", (FindingRounds rounds) => TypedResults.Ok(rounds.Reveal())).WithTags("Report")
            .RequireAuthorization(Presenter.Policy).AddEndpointFilter(OperationEndpoints.RefusedAsync)
            .ProducesProblem(401).ProducesProblem(403).ProducesProblem(409)
            .WithSummary("Reveals the answer, after which the incident takes no more findings.");
    }

    private static Results<Ok<FindingReceipt>, ProblemHttpResult> Submit(Finding finding, FindingService findings, HttpContext http)
    {
        if (!OwnPages.Sent(http.Request))
        {
            return OwnPages.Problem(http.Request);
        }
        return TypedResults.Ok(findings.Submit(finding, ClientAddress.Counted(http)));
    }
}
