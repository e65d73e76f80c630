using DemoApp.Platform.Files;
using Xunit;

namespace DemoApp.Tests.Documents;

public sealed class PipelineDocumentTests
{
    [Fact]
    public void Pipeline_InTheManual_IsTheOneInTheSource() => Assert.Equal(
        ReadPipeline("src/DemoApp/Redis/TestdbPipeline.cs"), ReadPipeline("docs/writes.md"));

    private static string[] ReadPipeline(string path)
    {
        var lines = File.ReadLines(Path.Combine(ContentRoot.Find(AppContext.BaseDirectory), path)).Select(line => line.Trim()).ToArray();
        var first = Array.FindIndex(lines, line => line.StartsWith("pipeline = new", StringComparison.Ordinal));
        return lines[first..Array.IndexOf(lines, ".Build();")];
    }
}
