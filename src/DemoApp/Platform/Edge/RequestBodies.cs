using System.Text;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Net.Http.Headers;

namespace DemoApp.Platform.Edge;

/// <summary>
/// Validates request bodies before any handler reads them. A malformed or oversized form gets 400 and an unknown charset gets 415, each
/// with an explanation. In a handler they would throw and end as 500.
/// </summary>
internal static class RequestBodies
{
    public const int MaxFormFields = 1024;
    public const int MaxFieldNameLength = 2048;

    public static void ApplyFormLimits(FormOptions options) =>
        (options.ValueCountLimit, options.KeyLengthLimit) = (MaxFormFields, MaxFieldNameLength);

    /// <summary>Must run after the error handling, and before authentication, where OpenID Connect reads a form.</summary>
    public static void UseBodyValidation(this WebApplication app) => app.Use(
        (http, next) => http.Request.ContentType is { } type ? ValidateAsync(http, type, next) : next(http));

    private static async Task ValidateAsync(HttpContext http, string type, RequestDelegate next)
    {
        http.Request.ContentType = Normalize(type);
        if (http.Request.HasFormContentType)
        {
            await ReadFormAsync(http);
        }
        await next(http);
    }

    /// <summary>HTTP allows a charset in quotes, and empty parameters. The framework's JSON reader accepts neither.</summary>
    private static string Normalize(string type)
    {
        if (!type.Contains(';', StringComparison.Ordinal))
        {
            return type;
        }

        var parts = type.Split(';', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        if (!MediaTypeHeaderValue.TryParse(type, out var parsed) && !MediaTypeHeaderValue.TryParse(string.Join(';', parts), out parsed))
        {
            return type;
        }

        parsed.Charset = FindEncoding(HeaderUtilities.UnescapeAsQuotedString(parsed.Charset).ToString()).WebName;
        return parsed.ToString();
    }

    private static Encoding FindEncoding(string charset)
    {
        try
        {
            return charset.Length == 0 ? Encoding.UTF8 : Encoding.GetEncoding(charset);
        }
        catch (Exception e) when (e is ArgumentException or NotSupportedException)
        {
            throw new BadHttpRequestException(
                "The charset in Content-Type is not supported. Send UTF-8.", StatusCodes.Status415UnsupportedMediaType);
        }
    }

    /// <summary>The request caches the form, so handlers do not read the body again.</summary>
    private static async Task ReadFormAsync(HttpContext http)
    {
        try
        {
            await http.Request.ReadFormAsync(http.RequestAborted);
        }
        catch (Exception e) when (e is InvalidDataException
            || (e is IOException and not BadHttpRequestException && !http.RequestAborted.IsCancellationRequested))
        {
            var reason = e is IOException ? "It is incomplete" : e.Message.TrimEnd('.');
            throw new BadHttpRequestException(
                FormattableString.Invariant(
                    $"The form cannot be read: {reason}. Send at most {MaxFormFields:N0} fields, ")
                    + FormattableString.Invariant($"with names of up to {MaxFieldNameLength:N0} characters."),
                StatusCodes.Status400BadRequest, e);
        }
    }
}
