using System.Text;
using System.Text.Json;
using Microsoft.Extensions.Primitives;

namespace DemoApp.Features.Operations;

/// <summary>
/// Keeps a request to the operations that asks for a dry run from changing anything. Where a plan exists the request becomes
/// <c>?validateOnly=true</c>; otherwise it is refused.
/// </summary>
internal sealed class DryRunMiddleware(RequestDelegate next)
{
    private const int MaxBodyBytes = 64 * 1024;
    private const string Operations = "/api/v1/operations";

    public Task InvokeAsync(HttpContext http) =>
        !HttpMethods.IsGet(http.Request.Method) && !HttpMethods.IsHead(http.Request.Method)
        && (http.Request.Path.StartsWithSegments(Operations) || http.Request.Path.StartsWithSegments("/mcp"))
            ? CheckAsync(http) : next(http);

    private async Task CheckAsync(HttpContext http)
    {
        var request = http.Request;

        // McpToolFilter checks the arguments of a tool call.
        var name = Find(request.Query) ?? FindInHeaders(request.Headers)
            ?? (request.Path.StartsWithSegments(Operations) ? await FindInBodyAsync(request, http.RequestAborted) : null);
        if (name is null)
        {
            await next(http);
        }
        else if (HasPlan(request))
        {
            request.QueryString = new("?validateOnly=true");
            await next(http);
        }
        else
        {
            var detail = $"Nothing was done: '{name}' asks for a dry run, and this request has none. "
                + "To get an operation's plan, use POST /api/v1/operations/plan or the tool plan_operation.";
            await TypedResults.Problem(detail, statusCode: StatusCodes.Status400BadRequest, title: "No dry run").ExecuteAsync(http);
        }
    }

    private static bool HasPlan(HttpRequest request) =>
        HttpMethods.IsPost(request.Method) && request.Path.StartsWithSegments(Operations, out var rest)
        && $"{rest}".ToUpperInvariant().Split('/', StringSplitOptions.RemoveEmptyEntries)
            is [] or ["PLAN"] or [_, "UNDO"] or [_, "UNDO", "PLAN"];

    private static string? Find(IEnumerable<KeyValuePair<string, StringValues>> fields) =>
        fields.FirstOrDefault(field => field.Value.Any(value => DryRun.IsAskedBy(field.Key, value))).Key;

    private static string? FindInHeaders(IHeaderDictionary headers) =>
        headers.FirstOrDefault(header => DryRun.IsAskedByHeader(header.Key, header.Value)).Key
        ?? headers.GetCommaSeparatedValues("Prefer").Select(preference => preference.Split('=', 2))
            .FirstOrDefault(parts => DryRun.IsAskedBy(parts[0], parts.ElementAtOrDefault(1)))?[0];

    /// <summary>Looks at the top-level fields, because several endpoints ignore unknown fields or their whole body.</summary>
    private static async Task<string?> FindInBodyAsync(HttpRequest request, CancellationToken ct)
    {
        if (request.HasFormContentType)
        {
            // curl -d labels JSON as a form, so the whole document arrives as a field's name.
            var form = await request.ReadFormAsync(ct);
            return Find(form) ?? form.Keys.Select(key => FindInJson(Encoding.UTF8.GetBytes(key))).OfType<string>().FirstOrDefault();
        }

        // The endpoint refuses an oversized body itself, with its own status.
        if (request.ContentLength is 0 or > MaxBodyBytes)
        {
            return null;
        }
        request.EnableBuffering(MaxBodyBytes);
        var buffer = new byte[request.ContentLength ?? MaxBodyBytes];
        var length = await request.Body.ReadAtLeastAsync(buffer, buffer.Length, throwOnEndOfStream: false, ct);
        request.Body.Position = 0;
        return FindInJson(buffer.AsMemory(0, length));
    }

    private static string? FindInJson(ReadOnlyMemory<byte> body)
    {
        try
        {
            using var json = JsonDocument.Parse(body.Span.StartsWith("\uFEFF"u8) ? body[3..] : body);
            return json.RootElement.ValueKind != JsonValueKind.Object ? null : json.RootElement.EnumerateObject()
                .Where(field => DryRun.IsAskedBy(field.Name, field.Value))
                .Select(field => field.Name).FirstOrDefault();
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException)
        {
            // The endpoint reports a malformed body itself. InvalidOperationException means invalid UTF-8.
            return null;
        }
    }
}
