using System.Text.RegularExpressions;
using DemoApp.Platform.Files;
using DemoApp.Tester.Clients;
using Xunit;

namespace DemoApp.Tests.Documents;

/// <summary>Readers copy the code of docs/aspnet-core.md, so it must come from the examples that the full tier runs.</summary>
public sealed partial class AspNetCoreDocumentTests
{
    private static readonly string Page = Read("docs/aspnet-core.md");

    [Fact]
    public void Code_IsFromTheExample_ThatIsLinkedLastBeforeIt()
    {
        Assert.All(Code().Matches(Page), block =>
        {
            var example = ExampleLink().Matches(Page[..block.Index])[^1].Groups["path"].Value;
            Assert.Contains($"\n{block.Groups["code"].Value}", $"\n{Read(example)}", StringComparison.Ordinal);
        }, throwIfEmpty: true);
    }

    [Fact]
    public void Packages_AreThoseOfTheExamples()
    {
        var examples = ExampleLink().Matches(Page).Select(link => Read(link.Groups["path"].Value));

        Assert.Equal(FindPackages(string.Concat(examples)), FindPackages(Page));

        static HashSet<string> FindPackages(string text) => [.. Package().Matches(text).Select(package => package.Groups["name"].Value)];
    }

    [Fact]
    public void Advice_ThatLeadsToThePage_IsInItsCode()
    {
        var (library, code) = (ClientLibrary.Find("SE.Redis"), string.Concat(Code().Matches(Page).Select(block => block.Value)));
        var leaveReplica = library.ReadOnlyNote!.Split(", use ")[^1].TrimEnd('.').Split(" with the hosted service ");
        string[] settings = [library.TimeoutChecks!, library.Reconnect, .. leaveReplica];

        Assert.Equal(Page, Read(library.Page!));
        Assert.All(settings, setting => Assert.Contains(setting, code, StringComparison.Ordinal));
        Assert.All([library.Timeout, library.ColdStart], setting => Assert.Contains($"`{setting}`", Page, StringComparison.Ordinal));
    }

    private static string Read(string path) =>
        File.ReadAllText(Path.Combine(ContentRoot.Find(AppContext.BaseDirectory), path)).ReplaceLineEndings("\n");

    [GeneratedRegex("```csharp\n(?<code>.*?)```", RegexOptions.Singleline)]
    private static partial Regex Code();

    [GeneratedRegex(@"\]\(\.\./(?<path>examples/(cache|store)/[\w-]+\.cs)\)")]
    private static partial Regex ExampleLink();

    [GeneratedRegex(@"(#:|dotnet add )package (?<name>[\w.]+)")]
    private static partial Regex Package();
}
