using System.Text.RegularExpressions;

namespace DemoApp.Kubernetes;

/// <summary>
/// Finds what only presenters may read in a text, which may also be JSON or HTML: the contexts of kubectl lines, and the quoted words of
/// a webhook, a policy, a proxy or a node. Both can name accounts and other workloads.
/// </summary>
internal static partial class PrivateText
{
    /// <summary>Appends another program's words to DemoApp's own, in a form that <see cref="MaskQuotes"/> can remove.</summary>
    public static string Quote(string summary, string words)
    {
        // The mask stops at these characters, so similar ones take their place.
        var line = DoubleQuote().Replace(words.ReplaceLineEndings(" "), "'").Replace('[', '(').Replace(']', ')').Replace('<', '‹');

        // No encoder of JSON or HTML escapes square brackets.
        return $"{summary} [quoted: {line}]";
    }

    /// <summary>Returns false if <see cref="Mask"/> would change nothing, so that the caller need not decode the text.</summary>
    public static bool MayBeIn(ReadOnlySpan<byte> utf8) => utf8.IndexOf("kubectl --context "u8) >= 0 || utf8.IndexOf(" [quoted: "u8) >= 0;

    /// <inheritdoc cref="KubectlLines.MaskContexts" path="/param"/>
    public static string Mask(string text, IReadOnlyCollection<string> clusterNames) =>
        KubectlLines.MaskContexts(MaskQuotes(text), clusterNames);

    public static string MaskQuotes(string text) => Quoted().Replace(text, "");

    [GeneratedRegex("""\\*"|\\+u0022""")]
    private static partial Regex DoubleQuote();

    /// <summary>
    /// A shortened error has lost its closing bracket, and a user's text may have none. So a match also stops at the end of a line, of a
    /// JSON string and of an HTML element.
    /// </summary>
    [GeneratedRegex(""" \[quoted: (?:(?!\\+(?:"|u0022))[^\]"<\n])*\]?""")]
    private static partial Regex Quoted();
}
