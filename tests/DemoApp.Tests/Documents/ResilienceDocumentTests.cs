using DemoApp.Platform.Files;
using Xunit;

namespace DemoApp.Tests.Documents;

/// <summary>Readers copy the code of docs/resilience.md, so it must come from code that compiles.</summary>
public sealed class ResilienceDocumentTests
{
    [Theory]
    [InlineData("options.SyncTimeout", "examples/takeaway/takeaway.cs")]
    [InlineData("WithRetry", "examples/takeaway/takeaway.cs")]
    [InlineData("ConnectGroupAsync", "examples/takeaway/takeaway.cs")]
    [InlineData("AddHedging", "examples/csharp/Resilient.cs")]
    public void Block_IsAPartOfItsExample(string word, string example)
    {
        var blocks = Read("docs/resilience.md").Split("```csharp").Skip(1).Select(rest => rest.Split("```")[0]);

        var block = WithoutComments(blocks.Single(code => code.Contains(word, StringComparison.Ordinal)));

        Assert.Equal(WithoutComments(Read(example)).SkipWhile(line => line != block[0]).Take(block.Length), block);
    }

    private static string[] WithoutComments(string code) =>
    [
        .. code.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
            .Where(line => !line.StartsWith("//", StringComparison.Ordinal)),
    ];

    private static string Read(string path) => File.ReadAllText(Path.Combine(ContentRoot.Find(AppContext.BaseDirectory), path));
}
