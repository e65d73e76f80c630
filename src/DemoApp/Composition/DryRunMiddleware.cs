using System.Text;
using System.Text.Json;
using DemoApp.Platform.Edge;

namespace DemoApp.Composition;

/// <summary>
/// Keeps a request that asks for a dry run from changing anything, on any route. Where a plan exists the request becomes
/// <c>?validateOnly=true</c>; otherwise it is refused. The one GET that writes is a view of the shop, which checks for itself.
/// </summary>
internal sealed class DryRunMiddleware(RequestDelegate next)
{
    private const int MaxBodyBytes = 64 * 1024;

    public Task InvokeAsync(HttpContext http) =>
        HttpMethods.IsGet(http.Request.Method) || HttpMethods.IsHead(http.Request.Method) ? next(http) : CheckAsync(http);

    private async Task CheckAsync(HttpContext http)
    {
        var request = http.Request;

        // These bodies belong to other protocols. McpToolFilter checks the arguments of a tool call.
        var hasOwnProtocol = request.Path.StartsWithSegments("/mcp") || request.Path.StartsWithSegments("/hubs");
        var name = DryRun.Find(request) ?? (hasOwnProtocol ? null : await FindInBodyAsync(request, http.RequestAborted));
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

    public static bool HasPlan(HttpRequest request) =>
        HttpMethods.IsPost(request.Method) && request.Path.StartsWithSegments("/api/v1", out var rest)
        && $"{rest}".ToUpperInvariant().Split('/', StringSplitOptions.RemoveEmptyEntries)
            is ["OPERATIONS"] or ["OPERATIONS", "PLAN"] or ["OPERATIONS", _, "UNDO"] or ["OPERATIONS", _, "UNDO", "PLAN"] or ["LESSONS", _];

    /// <summary>Looks at the top-level fields, because several endpoints ignore unknown fields or their whole body.</summary>
    private static async Task<string?> FindInBodyAsync(HttpRequest request, CancellationToken ct)
    {
        if (request.HasFormContentType)
        {
            // curl -d labels JSON as a form, so the whole document arrives as a field's name.
            var form = await request.ReadFormAsync(ct);
            var documents = form.Keys.Where(key => key.Contains('{', StringComparison.Ordinal));
            return DryRun.Find(form) ?? documents.Select(key => FindInJson(Encoding.UTF8.GetBytes(key))).OfType<string>().FirstOrDefault();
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
