using System.Diagnostics;
using DemoApp.Platform.Edge;
using Microsoft.AspNetCore.Mvc;

namespace DemoApp.Platform.Errors;

/// <summary>
/// Writes every problem document for the framework's problem-details service, and adds the fields that all of them have. The default
/// writer would skip a caller that does not accept JSON, who would then get the document without those fields.
/// </summary>
internal sealed class ProblemWriter : IProblemDetailsWriter
{
    public const string TraceHeader = "X-Trace-Id";

    public static string GetTraceId(HttpContext http) => Activity.Current?.TraceId.ToString() ?? http.TraceIdentifier;

    public bool CanWrite(ProblemDetailsContext context) => true;

    public async ValueTask WriteAsync(ProblemDetailsContext context)
    {
        var (http, problem) = (context.HttpContext, context.ProblemDetails);
        var traceId = GetTraceId(http);
        AddAdviceAboutBody(http, problem);
        problem.Type ??= "about:blank";
        problem.Instance ??= http.Request.Path.Value;
        problem.Extensions.TryAdd("kind", nameof(FailureKind.Rejected));
        problem.Extensions["traceId"] = traceId;
        http.Response.Headers[TraceHeader] = traceId;
        http.Response.Headers.CacheControl = "no-store";
        await http.Response.WriteAsJsonAsync(problem, options: null, "application/problem+json");
    }

    private static void AddAdviceAboutBody(HttpContext http, ProblemDetails problem)
    {
        var body = RequestBody.From(http);
        if (problem.Status == 400 && http.Request.HasJsonContentType() && JsonErrors.DescribeLostQuotes(body) is { } advice)
        {
            problem.Detail = $"{problem.Detail} {advice}";
        }
    }
}
