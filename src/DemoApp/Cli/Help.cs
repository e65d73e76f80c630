using System.Text;
using System.Text.RegularExpressions;
using DemoApp.Platform;
using DemoApp.Platform.Files;
using DemoApp.Platform.Settings;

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

              demoapp                     starts the shop, the console and two simulated clusters
              demoapp --room              the same, and phones in this machine's network can open the shop
              demoapp manifests [DIR]     writes the Kubernetes manifests to DIR (k8s); --force replaces changed files
              demoapp --help, --version
            {(folders.IsCheckout ? "\n  In a checkout, demoapp is: dotnet run --project src/DemoApp --\n" : "")}
            Data is kept in {folders.Data}
            {(folders.IsCheckout ? "" : "Uninstalling leaves that folder alone, and nothing else.\n")}
            A setting is an argument (--Lab:Clusters=3), an environment variable (Lab__Clusters=3), or in
            {folders.Settings} ("Lab": {"{"} "Clusters": 3 {"}"}). The first of these counts most.

            """);
        var heading = "";
        foreach (var line in SettingNames.ReadManual().Split('\n'))
        {
            if (line.StartsWith("## ", StringComparison.Ordinal))
            {
                heading = $"\n{line[3..]}\n";
            }
            else if (line.StartsWith("| `", StringComparison.Ordinal)
                && CellSeparator().Split(line.Trim('|', ' ')) is [var names, var value, var description])
            {
                text.Append(heading).Append($"  {StripMarkdown(names)}")
                    .Append(value.Trim() is "none" or "" ? "\n" : $"   ({StripMarkdown(value)})\n");
                Wrap(text, StripMarkdown(description));
                heading = "";
            }
        }
        return text.ToString();
    }

    private static void Wrap(StringBuilder text, string description)
    {
        var column = Width;
        foreach (var word in description.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            if (column + word.Length >= Width)
            {
                text.Append(column == Width ? "" : "\n").Append(Indent);
                column = Indent.Length;
            }
            else
            {
                text.Append(' ');
                column++;
            }
            text.Append(word);
            column += word.Length;
        }
        text.Append('\n');
    }

    /// <summary>Keeps the text of a link, unless the link stands alone in parentheses.</summary>
    private static string StripMarkdown(string cell) => Markup().Replace(cell, "$1").Trim();

    [GeneratedRegex(@"\s*(?<!\\)\|\s*")]
    private static partial Regex CellSeparator();

    [GeneratedRegex(@"\s*\(\[[^\]]*\]\([^)]*\)\)|\[([^\]]*)\]\([^)]*\)|[`*]")]
    private static partial Regex Markup();
}
