using System.Text;
using System.Text.RegularExpressions;
using DemoApp.Platform;
using DemoApp.Platform.Files;
using DemoApp.Platform.Settings;

namespace DemoApp.Cli;

/// <summary>The commands, the folders, and the settings as docs/settings.md tells them.</summary>
internal static partial class Help
{
    private const int Width = 100;
    private const string Indent = "      ";

    public static string Text(AppFolders folders)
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
        foreach (var line in SettingNames.Manual().Split('\n'))
        {
            if (line.StartsWith("## ", StringComparison.Ordinal))
            {
                heading = $"\n{line[3..]}\n";
            }
            else if (line.StartsWith("| `", StringComparison.Ordinal) && Cells().Split(line.Trim('|', ' ')) is [var names, var value, var about])
            {
                text.Append(heading).Append($"  {Plain(names)}").Append(value.Trim() is "none" or "" ? "\n" : $"   ({Plain(value)})\n");
                Wrap(text, Plain(about));
                heading = "";
            }
        }
        return text.ToString();
    }

    private static void Wrap(StringBuilder text, string about)
    {
        var column = Width;
        foreach (var word in about.Split(' ', StringSplitOptions.RemoveEmptyEntries))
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

    /// <summary>Without the marks of Markdown; of a link its words stay.</summary>
    private static string Plain(string cell) => Marks().Replace(cell, "$1").Trim();

    [GeneratedRegex(@"\s*(?<!\\)\|\s*")]
    private static partial Regex Cells();

    [GeneratedRegex(@"\s*\(\[[^\]]*\]\([^)]*\)\)|\[([^\]]*)\]\([^)]*\)|[`*]")]
    private static partial Regex Marks();
}
