using Microsoft.AspNetCore.Http.Features;

namespace DemoApp.Platform.Edge;

/// <summary>
/// Reads a request's body for every later check: a form into <see cref="HttpRequest.Form"/>, and anything else into
/// <see cref="RequestBody"/>. A malformed form gets 400 and a charset other than UTF-8 gets 415.
/// </summary>
internal sealed class RequestBodyMiddleware(RequestDelegate next)
{
    public const int MaxFormFields = 1024;
    public const int MaxFieldNameLength = 2048;

    public static void ApplyFormLimits(FormOptions options) =>
        (options.ValueCountLimit, options.KeyLengthLimit) = (MaxFormFields, MaxFieldNameLength);

    public Task InvokeAsync(HttpContext http)
    {
        var isPlainRead = http.Request.ContentType is null && http.Request.IsGetOrHead();
        return isPlainRead ? next(http) : ReadAsync(http);
    }

    /// <summary>The bodies of MCP and SignalR belong to those protocols. McpToolFilter checks the arguments of a tool call.</summary>
    private static bool HasOwnProtocol(HttpRequest request) =>
        request.Path.StartsWithSegments("/mcp") || request.Path.StartsWithSegments("/hubs");

    private async Task ReadAsync(HttpContext http)
    {
        var request = http.Request;
        if (request.Path.StartsWithSegments("/api") && IsEmpty(request))
        {
            // PowerShell and curl -d '' call an empty body a form, for which routing would answer 415.
            request.ContentType = null;
        }
        if (request.ContentType is { } type)
        {
            request.ContentType = ContentTypes.RequireUtf8(type, hasBody: !IsEmpty(request));
        }

        if (request.HasFormContentType)
        {
            await ReadFormAsync(http);
        }
        else if (!request.IsGetOrHead() && !HasOwnProtocol(request))
        {
            http.Features.Set(await BufferAsync(request, http.RequestAborted));
        }
        await next(http);
    }

    private static bool IsEmpty(HttpRequest request) =>
        request.HttpContext.Features.Get<IHttpRequestBodyDetectionFeature>() is { CanHaveBody: false };

    private static async Task<RequestBody> BufferAsync(HttpRequest request, CancellationToken cancellationToken)
    {
        if (IsEmpty(request))
        {
            return RequestBody.Empty;
        }
        if (request.ContentLength > ServerLimits.LargestBody)
        {
            // Reading it would throw 413 here. The endpoint refuses it with its own status, after the caller has been authorized.
            return RequestBody.Unread;
        }

        // With this threshold, no body goes to a temporary file.
        request.EnableBuffering(bufferThreshold: ServerLimits.LargestBody);
        using var bytes = new MemoryStream();
        await request.Body.CopyToAsync(bytes, cancellationToken);
        request.Body.Position = 0;
        return RequestBody.Parse(bytes.ToArray());
    }

    private static async Task ReadFormAsync(HttpContext http)
    {
        try
        {
            await http.Request.ReadFormAsync(http.RequestAborted);
        }
        catch (InvalidDataException error)
        {
            throw UnreadableForm(error.Message.TrimEnd('.'), error);
        }
        catch (IOException error) when (error is not BadHttpRequestException && !http.RequestAborted.IsCancellationRequested)
        {
            throw UnreadableForm("It is incomplete", error);
        }
    }

    private static BadHttpRequestException UnreadableForm(string reason, Exception cause)
    {
        var advice = FormattableString.Invariant(
            $"Send at most {MaxFormFields:N0} fields, with names of up to {MaxFieldNameLength:N0} characters.");
        return new($"The form cannot be read: {reason}. {advice}", StatusCodes.Status400BadRequest, cause);
    }
}
