using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace DemoApp.Features.Talk.Guidance;

/// <summary>Cuts a plan's kubectl command into lines that a room can read, and marks the part that matters.</summary>
internal static partial class CommandExcerpt
{
    /// <param name="command">One command without its context. One that has no part to mark is left out.</param>
    public static IEnumerable<TerminalLine> Create(string command)
    {
        var lines = PipedManifest().Match(command) is { Success: true } piped ? Summarize(piped) : Wrap(command);
        var marked = lines.Select(Mark).ToArray();
        return marked.Any(line => line.Marked.Length > 0) ? marked : [];
    }

    private static string[] Wrap(string command)
    {
        var parts = LineBreak().Split(Signature().Replace(command, "…"), 2);
        return parts is [var first, var rest] ? [$"$ {first} \\", $"    {rest}"] : [$"$ {parts[0]}"];
    }

    /// <summary>A manifest is one long line of JSON. The room gets its kind, its name and its annotations, as YAML has them.</summary>
    private static string[] Summarize(Match piped)
    {
        try
        {
            var manifest = JsonNode.Parse(piped.Groups["json"].Value) as JsonObject;
            var metadata = manifest?["metadata"] as JsonObject;
            var annotations = metadata?["annotations"] as JsonObject ?? [];
            return
            [
                $"$ {piped.Groups["apply"].Value}",
                $"  kind: {manifest?["kind"]} … name: {metadata?["name"]} …",
                .. annotations.SelectMany(annotation => (string[])[$"  {annotation.Key}:", $"    {annotation.Value}"]),
            ];
        }
        catch (JsonException)
        {
            // Operations are stored in ConfigMaps, which others can edit.
            return [];
        }
    }

    private static TerminalLine Mark(string line) => KeyPart().Match(line) is { Success: true } part
        ? new(line[..part.Index], part.Value, line[(part.Index + part.Length)..])
        : new(line);

    [GeneratedRegex(@"\Aecho '(?<json>.+)' \| (?<apply>kubectl apply .+)\z")]
    private static partial Regex PipedManifest();

    /// <summary>A command breaks before its payload.</summary>
    [GeneratedRegex(@" (?=--patch |--from-literal|rladmin |service\.cilium\.io/)")]
    private static partial Regex LineBreak();

    /// <summary>DemoApp signs what it changes, so that it can take that back. The room need not read it.</summary>
    [GeneratedRegex(@"annotations: \{[^{}]*\}")]
    private static partial Regex Signature();

    /// <summary>Has a line for the break, for each federation product, for a route and for the repair.</summary>
    [GeneratedRegex(
        """
          "?clusterRecovery"?:\ ?true
        | federation=yes | serviceSelector | federation\ ==\ "yes"
        | ServiceExport
        | mirror\.linkerd\.io/federated:\ member
        | service\.cilium\.io/global=true
        | service(:\ |=)[\w-]+
        | rladmin\ recover\ .+
        """,
        RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex KeyPart();
}

/// <summary>One line as a terminal would show it. A command begins with a dollar sign.</summary>
/// <param name="Before">The text before the marked part, or the whole line.</param>
/// <param name="Marked">The part that matters. It may be empty.</param>
/// <param name="After">The rest of the line.</param>
internal sealed record TerminalLine(string Before, string Marked = "", string After = "");
