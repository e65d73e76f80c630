using System.Text;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Net.Http.Headers;

namespace DemoApp.Platform.Edge;

/// <summary>
/// Looks at posted bodies before anyone else does: a form that cannot be read or is beyond a limit, or an encoding nobody knows, is the
/// caller's mistake and gets a sentence, not a mistake of the application.
/// </summary>
internal static class RequestBodies
{
    public const int MostFields = 1024;
    public const int LongestName = 2048;

    public static void Limit(FormOptions options) => (options.ValueCountLimit, options.KeyLengthLimit) = (MostFields, LongestName);

    /// <summary>Within the failures, before whoever reads a form: also the sign-in by an issuer does.</summary>
    public static void UseReadableBodies(this WebApplication app) => app.Use(
        (http, next) => http.Request.ContentType is { } type ? CheckAsync(http, type, next) : next(http));

    private static async Task CheckAsync(HttpContext http, string type, RequestDelegate next)
    {
        DemandEncoding(type);
        if (http.Request.HasFormContentType)
        {
            await ReadFormAsync(http);
        }
        await next(http);
    }

    private static void DemandEncoding(string type)
    {
        if (!type.Contains(';', StringComparison.Ordinal) || !MediaTypeHeaderValue.TryParse(type, out var parsed) || parsed.Charset.Length == 0)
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

    /// <summary>Whoever asks for the form next gets what was read here.</summary>
    private static async Task ReadFormAsync(HttpContext http)
    {
        try
        {
            await http.Request.ReadFormAsync(http.RequestAborted);
        }
        catch (Exception e) when (e is InvalidDataException
            || (e is IOException and not BadHttpRequestException && !http.RequestAborted.IsCancellationRequested))
        {
            var why = e is IOException ? "It is incomplete" : e.Message.TrimEnd('.');
            throw new BadHttpRequestException(
                FormattableString.Invariant(
                    $"The form cannot be read: {why}. Send at most {MostFields:N0} fields, with names of up to {LongestName:N0} ")
                    + "characters.",
                StatusCodes.Status400BadRequest, e);
        }
    }
}
