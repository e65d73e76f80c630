using System.Text.RegularExpressions;
using DemoApp.Composition;
using DemoApp.Platform.Files;
using DemoApp.Platform.Settings;
using DemoApp.Tests.Cli;
using Xunit;

namespace DemoApp.Tests.Documents;

/// <summary>An unknown flag or setting stops DemoApp, so the manual and the manifests must name only known ones.</summary>
public sealed partial class ManualCommandsTests
{
    /// <summary>The manual shows how this command is refused.</summary>
    private const string Misspelt = "--Lab:DataDirectroy";

    private static readonly string Root = ContentRoot.Find(AppContext.BaseDirectory);

    private static readonly string[] Pages =
        [.. Find("docs", "*.md"), .. Find("", "README.md"), .. Find("examples", "*.md"), .. Find("src/DemoApp", "Tool.md")];

    [Fact]
    public async Task Commands_InTheManual_AreAccepted()
    {
        var lines = Pages.SelectMany(page => Command().Matches(File.ReadAllText(page).ReplaceLineEndings("\n").Replace("\\\n", "")))
            .Select(command => command.Groups["arguments"].Value).Where(line => !line.Contains(Misspelt)).Distinct().ToList();
        Assert.True(lines.Count > 30, $"Only {lines.Count} commands were found.");

        List<string> refused = [];
        foreach (var line in lines)
        {
            var run = await CommandRun.RunAsync([.. Word().Matches(line).Select(word => Expand(word.Groups["word"].Value))]);
            refused.AddRange(run.Errors.Select(error => $"demoapp{line}: {error}"));
        }

        Assert.True(refused.Count == 0, string.Join('\n', refused));
    }

    [Fact]
    public void Settings_InTheManualAndTheManifests_AreKnown()
    {
        string[] files = [.. Pages, .. Find("", "Dockerfile"), .. Find("k8s", "*", SearchOption.AllDirectories)];
        var names = files.SelectMany(file => SettingName().Matches(File.ReadAllText(file))).Select(name => name.Value).Distinct().ToList();
        Assert.True(names.Count > 30, $"Only {names.Count} settings were found.");

        var unknown = names.Where(name => !SettingCatalog.All.Has(name.TrimStart('-').Replace("__", ":").Replace(":n:", ":0:")));

        // Connection strings and the section Redis are settings of the application that demoapp test starts.
        Assert.DoesNotContain(unknown, name => name != Misspelt && !name.Contains("ConnectionStrings", StringComparison.Ordinal)
            && !name.StartsWith("Redis__", StringComparison.Ordinal));
    }

    private static string[] Find(string folder, string pattern, SearchOption depth = SearchOption.TopDirectoryOnly) =>
        Directory.GetFiles(Path.Combine(Root, folder), pattern, depth);

    /// <summary>A shell variable's name stands in for its value.</summary>
    private static string Expand(string word) => word.TrimStart('$');

    /// <summary>Matches a line of a code block, without its comment. It leaves out manifests, which would write files.</summary>
    [GeneratedRegex(@"^ {4,}(\$ )?(\w+=\S+ )*demoapp(?! manifests)(?<arguments> .*?)( +#.*)?$", RegexOptions.Multiline)]
    private static partial Regex Command();

    [GeneratedRegex("""'(?<word>[^']*)'|"(?<word>[^"]*)"|(?<word>\S+)""")]
    private static partial Regex Word();

    [GeneratedRegex(@"--[A-Z]\w+(:\w+)+|\b[A-Z][A-Za-z]+(__[A-Za-z0-9]+)+")]
    private static partial Regex SettingName();
}
