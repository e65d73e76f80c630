using System.Text;
using System.Text.RegularExpressions;
using DemoApp.Platform;
using DemoApp.Platform.Files;

namespace DemoApp.Cli;

/// <summary>Builds the text of <c>--help</c>: the commands, the folders, and the tables of docs/settings.md.</summary>
internal static partial class Help
{
    private const int Width = 100;
    private const string Indent = "      ";

    public static string GetText(AppFolders folders)
    {
        var text = new StringBuilder($"""
            DemoApp {VersionInfo.Own.Version}: the database outage you can click

              demoapp                     starts the shop, the console, the stage and two simulated clusters
              demoapp --room              also lets phones on the same network open the shop
              demoapp --redis URL         runs on your own Redis or Valkey, without Kubernetes
              demoapp --context A ...     runs on your own Redis Enterprise clusters, one --context each;
                                          --namespace names their namespace (default: redis)
              demoapp check ...           checks such a setup, with the same flags, and breaks nothing
              demoapp drill [N]           starts the lab with a fault for you to find and fix with kubectl;
                                          --list shows the incidents and your best times
              demoapp test -- COMMAND     tests whether your application survives an outage; see test --help
              demoapp manifests [DIR]     writes the Kubernetes manifests to DIR (default: k8s);
                                          --force overwrites files that you changed
              demoapp --help, --version
            {(folders.IsCheckout ? "\n  In a checkout, demoapp is: dotnet run --project src/DemoApp --\n" : "")}
            Data is kept in {folders.Data}
            {(folders.IsCheckout ? "" : "Uninstalling removes everything except that folder.\n")}
            Pass a setting as an argument (--Lab:Clusters=3), as an environment variable (Lab__Clusters=3), or
            as JSON ("Lab": {"{"} "Clusters": 3 {"}"}) in {folders.Settings}
            Arguments win, then environment variables. Write times as 200ms, 30s, 5m or 1h30m.

            """);
        var heading = "";
        foreach (var line in ReadManual().Split('\n'))
        {
            if (line.StartsWith("## ", StringComparison.Ordinal))
            {
                heading = $"\n{line[3..]}\n";
            }
            else if (line.StartsWith("| `", StringComparison.Ordinal)
                && CellSeparator().Split(line.Trim('|', ' ')) is [var names, var value, var description])
            {
                var defaults = value.Trim() is "none" or "" ? "" : $"   ({StripMarkdown(value)})";
                text.Append(heading);
                Wrap(text, StripMarkdown(names) + defaults, "  ", "    ");
                Wrap(text, StripMarkdown(description), Indent, Indent);
                heading = "";
            }
        }
        return text.ToString();
    }

    private static string ReadManual()
    {
        using var reader = new StreamReader(typeof(Help).Assembly.GetManifestResourceStream("DemoApp.settings.md")!);
        return reader.ReadToEnd();
    }

    private static void Wrap(StringBuilder text, string paragraph, string firstIndent, string indent)
    {
        for (var margin = firstIndent; paragraph.Length > 0; margin = indent)
        {
            var room = Width - margin.Length;
            var end = paragraph.Length > room && paragraph.LastIndexOf(' ', room) is > 0 and var space ? space : paragraph.Length;
            text.Append(margin).Append(paragraph[..end].TrimEnd()).Append('\n');
            paragraph = paragraph[end..].TrimStart();
        }
    }

    /// <summary>Keeps the text of a link, unless the link stands alone in parentheses.</summary>
    private static string StripMarkdown(string cell) => Markup().Replace(cell, "$1").Trim();

    [GeneratedRegex(@"\s*(?<!\\)\|\s*")]
    private static partial Regex CellSeparator();

    [GeneratedRegex(@"\s*\(\[[^\]]*\]\([^)]*\)\)|\[([^\]]*)\]\([^)]*\)|[`*]")]
    private static partial Regex Markup();
}
