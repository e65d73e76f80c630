namespace DemoApp.Platform.Edge;

/// <summary>
/// Keeps a request that asks for a dry run from changing anything, on any route. Where a plan exists the request becomes
/// <c>?validateOnly=true</c>; otherwise it is refused. The one GET that writes is a view of the shop, which checks for itself.
/// </summary>
/// <param name="advice">Ends a refusal, and says what the caller can do instead.</param>
internal sealed class DryRunMiddleware(RequestDelegate next, string advice = DryRunMiddleware.PlanAdvice)
{
    private const string PlanAdvice = "To get an operation's plan, use POST /api/v1/operations/plan or the tool plan_operation.";

    public Task InvokeAsync(HttpContext http)
    {
        var request = http.Request;
        if (request.IsGetOrHead())
        {
            return next(http);
        }

        var name = DryRun.Find(request) ?? FindInForm(request);
        if (name is null)
        {
            return next(http);
        }
        if (HasPlan(request))
        {
            request.QueryString = new("?validateOnly=true");
            return next(http);
        }

        var detail = $"Nothing was done: '{name}' asks for a dry run, and this request has none. {advice}";
        return TypedResults.Problem(detail, statusCode: StatusCodes.Status400BadRequest, title: "No dry run").ExecuteAsync(http);
    }

    public static bool HasPlan(HttpRequest request)
    {
        if (!HttpMethods.IsPost(request.Method) || !request.Path.StartsWithSegments("/api/v1", out var rest))
        {
            return false;
        }

        var segments = $"{rest}".ToUpperInvariant().Split('/', StringSplitOptions.RemoveEmptyEntries);
        var startsOperation = segments is ["OPERATIONS"] or ["OPERATIONS", "PLAN"];
        var undoesOperation = segments is ["OPERATIONS", _, "UNDO"] or ["OPERATIONS", _, "UNDO", "PLAN"];
        return startsOperation || undoesOperation || segments is ["LESSONS", _];
    }

    /// <summary>The forms of the pages ignore unknown fields. <see cref="ApiValidationMiddleware"/> refuses those of a JSON body.</summary>
    private static string? FindInForm(HttpRequest request) => request.HasFormContentType ? DryRun.Find(request.Form) : null;
}
