using DemoApp.Platform.Files;
using Xunit;

namespace DemoApp.Tests.Documents;

public sealed class PipelineDocumentTests
{
    [Fact]
    public void Example_InTheManual_IsTheWholeFile_AndFits160Lines()
    {
        var example = Read("examples/csharp/Resilient.cs");

        Assert.Equal(example, Read("docs/writes.md").Split("```csharp\n")[^1].Split("```")[0]);
        Assert.InRange(example.Count('\n'), 1, 160);
    }

    private static string Read(string path) =>
        File.ReadAllText(Path.Combine(ContentRoot.Find(AppContext.BaseDirectory), path)).ReplaceLineEndings("\n");
}
