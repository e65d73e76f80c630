using System.Text;
using Microsoft.Net.Http.Headers;

namespace DemoApp.Platform.Edge;

internal static class ContentTypes
{
    /// <summary>HTTP allows a charset in quotes, and empty parameters. The framework's JSON reader accepts neither.</summary>
    /// <exception cref="BadHttpRequestException">415: the charset is unknown.</exception>
    public static string Normalize(string type)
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
}
