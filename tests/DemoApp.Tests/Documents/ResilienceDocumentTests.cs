using DemoApp.Platform.Files;
using Xunit;

namespace DemoApp.Tests.Documents;

/// <summary>Readers copy the first lines of docs/resilience.md, so those must come from code that compiles.</summary>
public sealed class ResilienceDocumentTests
{
    [Fact]
    public void FirstBlock_IsTenLinesOfTheExample()
    {
        var block = WithoutComments(Read("docs/resilience.md").Split("```")[1]["csharp".Length..]);
        var example = WithoutComments(Read("examples/csharp/Resilient.cs"));

        Assert.Equal(10, block.Length);
        Assert.Equal(example.SkipWhile(line => line != block[0]).Take(10), block);
    }

    private static string[] WithoutComments(string code) =>
    [
        .. code.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
            .Where(line => !line.StartsWith("//", StringComparison.Ordinal)),
    ];

    private static string Read(string path) => File.ReadAllText(Path.Combine(ContentRoot.Find(AppContext.BaseDirectory), path));
}
