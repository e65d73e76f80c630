using Microsoft.Net.Http.Headers;

namespace DemoApp.Platform.Edge;

internal static class ContentTypes
{
    /// <summary>Returns the type with the one spelling of its charset that the framework's readers accept.</summary>
    /// <exception cref="BadHttpRequestException">415: the body has another charset than UTF-8.</exception>
    public static string RequireUtf8(string type, bool hasBody)
    {
        if (!MediaTypeHeaderValue.TryParse(type, out var parsed) || !parsed.Charset.HasValue)
        {
            return type;
        }

        var charset = string.Concat(parsed.Charset.Value.Where(char.IsLetterOrDigit)).ToUpperInvariant();
        if (hasBody && charset is not ("UTF8" or ""))
        {
            throw new BadHttpRequestException(
                "The charset in Content-Type is not supported. Send UTF-8.", StatusCodes.Status415UnsupportedMediaType);
        }

        parsed.Charset = "utf-8";
        return parsed.ToString();
    }
}
