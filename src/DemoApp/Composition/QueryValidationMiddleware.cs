using DemoApp.Platform.Edge;
using Microsoft.AspNetCore.Http.Metadata;

namespace DemoApp.Composition;

/// <summary>
/// Refuses an API call that would change something although its query asks for something else: it has a misspelt dry run, or a field of
/// the body whose value would be dropped. Other parameters are ignored, because clients and gateways add their own.
/// </summary>
internal sealed class QueryValidationMiddleware(RequestDelegate next)
{
    public Task InvokeAsync(HttpContext http)
    {
        if (!http.Request.QueryString.HasValue || !IsChangingCall(http))
        {
            return next(http);
        }

        var error = DescribeMisspeltDryRun(http.Request) ?? DescribeDroppedField(http);
        if (error is null)
        {
            return next(http);
        }

        var detail = $"Nothing was done: {error}";
        return TypedResults.Problem(detail, statusCode: StatusCodes.Status400BadRequest, title: "Invalid query").ExecuteAsync(http);
    }

    private static bool IsChangingCall(HttpContext http)
    {
        if (http.Request.IsGetOrHead() || !http.Request.Path.StartsWithSegments("/api"))
        {
            return false;
        }

        var route = (http.GetEndpoint() as RouteEndpoint)?.RoutePattern.RawText;
        return route is not null && route.Split('/')[^1] is not ("plan" or "check");
    }

    private static string? DescribeMisspeltDryRun(HttpRequest request)
    {
        if (DryRun.FindMisspelt(request.Query) is not { } name)
        {
            return null;
        }

        var advice = DryRunMiddleware.HasPlan(request) ? "Write ?validateOnly=true to get the plan." : "This request has none.";
        return $"'{name}' looks like a misspelt dry run. {advice} To make the change, leave the parameter out.";
    }

    private static string? DescribeDroppedField(HttpContext http)
    {
        var bodyType = http.GetEndpoint()?.Metadata.GetMetadata<IAcceptsMetadata>()?.RequestType;
        return bodyType is null ? null : DroppedFields.Describe(http.Request.Query, RequestBody.From(http), bodyType);
    }
}
