using DemoApp.Features.Operations;
using DemoApp.Platform.Edge;
using Microsoft.AspNetCore.Http.HttpResults;

namespace DemoApp.Features.Reports.Findings;

internal static class FindingEndpoints
{
    public static void MapFindings(this IEndpointRouteBuilder app) => app.MapPost("/api/v1/findings", Take).WithTags("Report")
        .ProducesProblem(400).ProducesProblem(403).ProducesProblem(409).ProducesProblem(422)
        .WithSummary("Takes in what you hold for the cause of a hidden outage. Its report compares it with what was done.");

    private static Results<Ok<FindingReceipt>, ProblemHttpResult> Take(Finding finding, FindingService findings, HttpContext http)
    {
        if (!OwnPages.Sent(http.Request))
        {
            return OwnPages.Problem(http.Request);
        }
        try
        {
            return TypedResults.Ok(findings.Take(finding));
        }
        catch (OperationRefusedException e)
        {
            return TypedResults.Problem(e.Refusal.Detail, statusCode: e.Refusal.Status, title: e.Refusal.Title);
        }
    }
}
