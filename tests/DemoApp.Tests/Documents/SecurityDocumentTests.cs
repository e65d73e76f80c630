using System.Text.RegularExpressions;
using DemoApp.Platform.Files;
using Xunit;

namespace DemoApp.Tests.Documents;

/// <summary>SECURITY.md names a test for each threat. A test that is renamed or gone is missed here.</summary>
public sealed partial class SecurityDocumentTests
{
    [Fact]
    public void EveryTest_NamedInTheDocument_IsThere()
    {
        var root = ContentRoot.Find(AppContext.BaseDirectory);
        var named = TestName().Matches(File.ReadAllText(Path.Combine(root, "SECURITY.md"))).Select(name => name.Groups[1].Value).ToArray();
        Assert.True(named.Length > 30);
        var there = Directory.EnumerateFiles(Path.Combine(root, "tests"), "*Tests.cs", SearchOption.AllDirectories).SelectMany(TestsOf).ToHashSet();
        Assert.Empty(named.Except(there));
    }

    /// <summary>By their full names: also of the projects that are not referenced here.</summary>
    private static IEnumerable<string> TestsOf(string file)
    {
        var text = File.ReadAllText(file);
        var type = $"{Namespace().Match(text).Groups[1].Value}.{Path.GetFileNameWithoutExtension(file)}";
        return Method().Matches(text).Select(method => $"{type}.{method.Groups[1].Value}");
    }

    [GeneratedRegex(@"`(DemoApp\.[\w.]+Tests\.\w+_\w+)`")]
    private static partial Regex TestName();

    [GeneratedRegex(@"^namespace ([\w.]+);", RegexOptions.Multiline)]
    private static partial Regex Namespace();

    [GeneratedRegex(@"public (?:async )?(?:Task|void) (\w+_\w+)\(")]
    private static partial Regex Method();
}
