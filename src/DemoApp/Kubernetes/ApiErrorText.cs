using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace DemoApp.Kubernetes;

/// <summary>
/// Turns the body of an error response into one short line. Errors are public, so whatever the API server has not worded itself becomes
/// a quote, which <see cref="PrivateText"/> keeps from visitors.
/// </summary>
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
        if (text.Length == 0)
        {
            return text;
        }
        if (text.StartsWith('<'))
        {
            return "an HTML page, probably from a proxy in front of the API server";
        }
        if (FindStatusMessage(text) is { } message)
        {
            return FromStatus(message);
        }

        // For an exec or a port-forward, the API server passes on the plain text of a node.
        return PrivateText.Quote("an error of a proxy or a node", PlainText.Of(text.ReplaceLineEndings(" ")));
    }

    /// <summary>A Status has no field that says who has refused, so only its message tells.</summary>
    private static string FromStatus(string message)
    {
        // A user's name often contains a cloud account.
        message = QuotedUser().Replace(message, "DemoApp's user");
        if (message.Length > MaxStatusLength)
        {
            message = $"{message[..MaxStatusLength]}…";
        }

        if (Denial().IsMatch(message))
        {
            return PrivateText.Quote("a webhook or policy refused the request", message);
        }
        if (WebhookFailure().IsMatch(message))
        {
            return PrivateText.Quote("a webhook could not be called", message);
        }
        if (AuthorizerReason().Match(message) is { Success: true } forbidden)
        {
            return PrivateText.Quote(forbidden.Groups["refusal"].Value, forbidden.Groups["reason"].Value);
        }

        return message;
    }

    private static string? FindStatusMessage(string text)
    {
        try
        {
            var json = JsonElement.Parse(text);
            return JsonFields.Text(json, "kind") == "Status" ? JsonFields.Text(json, "message") : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>Matches the subject of a refusal, as in <c>User "anna" cannot list resource "pods"</c>.</summary>
    [GeneratedRegex("""\b[Uu]ser "[^"]*"(?: \(groups=[^)]*\))?""")]
    private static partial Regex QuotedUser();

    /// <summary>Matches the words that the API server puts before those of an admission webhook or an admission policy.</summary>
    [GeneratedRegex("admission webhook |AdmissionPolicy | denied request")]
    private static partial Regex Denial();

    [GeneratedRegex("failed calling webhook|conversion webhook ")]
    private static partial Regex WebhookFailure();

    /// <summary>Matches a 403 with the reason of an authorizer, which is a webhook in most clouds.</summary>
    [GeneratedRegex("""^(?<refusal>.*? cannot .*? (?:in the namespace "[^"]*"|at the cluster scope)): (?<reason>(?s:.+))""")]
    private static partial Regex AuthorizerReason();
}
