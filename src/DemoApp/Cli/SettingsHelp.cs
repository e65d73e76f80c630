using System.Text;
using System.Text.RegularExpressions;
using DemoApp.Platform.Files;

namespace DemoApp.Cli;

/// <summary>Builds the text of <c>demoapp help settings</c> from the tables of docs/settings.md.</summary>
internal static partial class SettingsHelp
{
    private const string Indent = "      ";

    public static string GetText(AppFolders folders)
    {
        var text = new StringBuilder($$"""
            You can pass a setting in three ways. An earlier way wins over a later one.

              as an argument               demoapp --Lab:Clusters=3
              as an environment variable   Lab__Clusters=3
              in the settings file         { "Lab": { "Clusters": 3 } }

            The settings file is {{folders.Settings}}
            The data folder is {{folders.Data}}
            Write times as 200ms, 30s, 5m or 1h30m, and sizes as 512MB.

            """);
        var heading = "";
        foreach (var line in ReadManual().Split('\n'))
        {
            if (line.StartsWith("## ", StringComparison.Ordinal))
            {
                heading = $"\n{line[3..]}\n";
            }
            else if (line.StartsWith("| `", StringComparison.Ordinal)
                && line.Split('|').Select(StripMarkdown).ToArray() is [_, var name, var value, var allowed, var description, _])
            {
                text.Append(heading).Append("  ").Append(name).Append('\n');
                AppendWrapped(text, description);
                AppendWrapped(text, allowed.Length == 0 ? $"Default: {value}" : $"Default: {value}. Allowed: {allowed}");
                heading = "";
            }
        }
        return text.ToString();
    }

    private static string ReadManual()
    {
        using var reader = new StreamReader(typeof(SettingsHelp).Assembly.GetManifestResourceStream("DemoApp.settings.md")!);
        return reader.ReadToEnd();
    }

    private static void AppendWrapped(StringBuilder text, string paragraph)
    {
        foreach (var line in Help.Wrap(Indent, paragraph, Help.Width))
        {
            text.Append(line).Append('\n');
        }
    }

    private static string StripMarkdown(string cell) => Markup().Replace(cell, "$1").Trim();

    [GeneratedRegex(@"\[([^\]]*)\]\([^)]*\)|[`*]")]
    private static partial Regex Markup();
}
