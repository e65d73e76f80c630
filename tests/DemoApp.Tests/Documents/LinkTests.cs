using System.Text.RegularExpressions;
using DemoApp.Platform.Files;
using Xunit;

namespace DemoApp.Tests.Documents;

/// <summary>What the project's own pages point to: files, headings of other pages, and source files by their names.</summary>
public sealed partial class LinkTests
{
    private static readonly string Root = ContentRoot.Find(AppContext.BaseDirectory);

    private static readonly string[] Sources = [.. new[] { "src", "wwwroot", "tests", "bench" }
        .SelectMany(folder => Directory.EnumerateFiles(Path.Combine(Root, folder), "*.?s", SearchOption.AllDirectories))
        .Where(file => !file.Contains("node_modules", StringComparison.Ordinal)).Select(file => file.Replace('\\', '/'))];

    public static TheoryData<string> Pages => [.. Directory.GetFiles(Root, "*.md")
        .Concat(Directory.GetFiles(Path.Combine(Root, "docs"), "*.md"))
        .Concat(Directory.GetFiles(Path.Combine(Root, "src"), "*.md"))
        .Concat(Directory.GetDirectories(Path.Combine(Root, "src")).SelectMany(project => Directory.GetFiles(project, "*.md")))
        .Select(file => Path.GetRelativePath(Root, file)).Order(StringComparer.Ordinal)];

    [Theory]
    [MemberData(nameof(Pages))]
    public void Links_OfAPage_LeadSomewhere(string page)
    {
        string[] dead = [.. Link().Matches(File.ReadAllText(Path.Combine(Root, page))).Select(link => link.Groups[1].Value)
            .Where(link => !link.Contains("://", StringComparison.Ordinal) && !Exists(page, link))];
        Assert.Empty(dead);
    }

    /// <summary>Named as in <c>Shop/ShopStore.cs</c>, by as much of the path as the page needs.</summary>
    [Theory]
    [MemberData(nameof(Pages))]
    public void SourceFiles_NamedByAPage_AreThere(string page)
    {
        string[] gone = [.. Source().Matches(File.ReadAllText(Path.Combine(Root, page))).Select(name => name.Groups[1].Value)
            .Where(name => !Array.Exists(Sources, file => file.EndsWith($"/{name}", StringComparison.Ordinal)))];
        Assert.Empty(gone);
    }

    private static bool Exists(string page, string link)
    {
        var parts = link.Split('#');
        var target = parts[0].Length == 0 ? Path.Combine(Root, page) : Path.Combine(Root, Path.GetDirectoryName(page)!, parts[0]);
        return parts.Length == 1
            ? Path.Exists(target)
            : File.Exists(target) && Heading().Matches(File.ReadAllText(target)).Any(heading => Anchor(heading.Groups[1].Value) == parts[1]);
    }

    /// <summary>As GitHub makes it.</summary>
    private static string Anchor(string heading) => NotOfAnAnchor().Replace(heading.Trim().ToLowerInvariant(), "").Replace(' ', '-');

    [GeneratedRegex("""(?:\]\(|src="|srcset=")([^)"\s]+)""")]
    private static partial Regex Link();

    [GeneratedRegex(@"`([\w./-]+\.(?:cs|js))`")]
    private static partial Regex Source();

    [GeneratedRegex("(?m)^#+ (.+)$")]
    private static partial Regex Heading();

    [GeneratedRegex(@"[^\w\- ]")]
    private static partial Regex NotOfAnAnchor();
}
