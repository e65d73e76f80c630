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
        ValidateCharset(type);
        if (http.Request.HasFormContentType)
        {
            await ReadFormAsync(http);
        }
        await next(http);
    }

    private static void ValidateCharset(string type)
    {
        if (!type.Contains(';', StringComparison.Ordinal)
            || !MediaTypeHeaderValue.TryParse(type, out var parsed) || parsed.Charset.Length == 0)
        {
            return;
        }
        try
        {
            Encoding.GetEncoding(HeaderUtilities.RemoveQuotes(parsed.Charset).ToString());
        }
        catch (ArgumentException)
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
