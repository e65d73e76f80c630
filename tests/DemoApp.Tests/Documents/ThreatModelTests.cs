using System.Text.RegularExpressions;
using DemoApp.Platform.Files;
using Xunit;

namespace DemoApp.Tests.Documents;

public sealed partial class ThreatModelTests
{
    [Fact]
    public void EveryThreat_InTheDocument_NamesTestsThatExist()
    {
        var root = ContentRoot.Find(AppContext.BaseDirectory);
        var existing = Directory.EnumerateFiles(Path.Combine(root, "tests"), "*Tests.cs", SearchOption.AllDirectories)
            .SelectMany(ReadTestNames).ToHashSet();

        // The table of actors comes before the first heading and names no tests.
        var threats = File.ReadLines(Path.Combine(root, "docs", "threat-model.md"))
            .SkipWhile(line => !line.StartsWith("## ", StringComparison.Ordinal))
            .Where(line => line.StartsWith("| ", StringComparison.Ordinal) && !line.StartsWith("| threat |", StringComparison.Ordinal))
            .ToList();

        Assert.NotEmpty(threats);
        Assert.All(threats, threat => Assert.Matches(TestName(), threat));
        Assert.Empty(threats.SelectMany(threat => TestName().Matches(threat)).Select(name => name.Groups[1].Value).Except(existing));
    }

    /// <summary>Reads the source, because this project does not reference the other test projects.</summary>
    private static IEnumerable<string> ReadTestNames(string file) =>
        Method().Matches(File.ReadAllText(file)).Select(method => $"{Path.GetFileNameWithoutExtension(file)}.{method.Groups[1].Value}");

    [GeneratedRegex(@"`(\w+Tests\.\w+)`")]
    private static partial Regex TestName();

    [GeneratedRegex(@"public (?:async )?(?:Task|void) (\w+_\w+)\(")]
    private static partial Regex Method();
}
