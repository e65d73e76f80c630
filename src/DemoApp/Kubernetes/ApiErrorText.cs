using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace DemoApp.Kubernetes;

/// <summary>Turns the body of an error response into one short line. It may come from a proxy, and not from the API server.</summary>
internal static partial class ApiErrorText
{
    /// <summary>A Status may be longer than other texts, because that of a webhook or a validation has its cause at the end.</summary>
    private const int MaxStatusLength = 1000;

    public static string From(HttpStatusCode status, string? body)
    {
        var text = body?.Trim() ?? "";
        if (status == HttpStatusCode.Unauthorized)
        {
            return "it rejected the token or client certificate, which may have expired. Run kubectl once to renew it, or sign in again";
        }
        if (text.StartsWith('<'))
        {
            return "an HTML page, probably from a proxy in front of the API server";
        }
        if (FindStatusMessage(text) is { } message)
        {
            // Errors are public, and a user's name often contains a cloud account.
            message = QuotedUser().Replace(message, "DemoApp's user");
            return message.Length > MaxStatusLength ? $"{message[..MaxStatusLength]}…" : message;
        }

        return PlainText.Of(text.ReplaceLineEndings(" "));
    }

    private static string? FindStatusMessage(string text)
    {
        try
        {
            return JsonFields.Text(JsonElement.Parse(text), "message");
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>Matches the subject of a refusal, as in <c>User "anna" cannot list resource "pods"</c>.</summary>
    [GeneratedRegex("""\b[Uu]ser "[^"]*"(?: \(groups=[^)]*\))?""")]
    private static partial Regex QuotedUser();
}
