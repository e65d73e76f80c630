using System.Globalization;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Operations.Storage;
using DemoApp.Features.Reports.Events;
using DemoApp.Features.Reports.Storage;
using DemoApp.Platform.Files;
using Xunit;

namespace DemoApp.Tests.Documents;

/// <summary>Compares docs/limits.md with the constants of those limits that no other test reaches.</summary>
public sealed class LimitsDocumentTests
{
    [Theory]
    [InlineData("operations kept", OperationStore.MaxRecords)]
    [InlineData("operations kept", OperationLog.MaxOperations)]
    [InlineData("timeline", EventLog.Kept)]
    [InlineData("reports", ReportConfigMaps.Largest / 1000)]
    public void Limit_OfTheProgram_IsTheOneWrittenDown(string row, int value)
    {
        var limit = value.ToString("N0", CultureInfo.InvariantCulture);
        var written = File.ReadLines(Path.Combine(ContentRoot.Find(AppContext.BaseDirectory), "docs", "limits.md"))
            .Where(line => line.StartsWith($"| {row}", StringComparison.Ordinal));
        Assert.Matches($@"(?<![\d,]){limit}(?![\d,]\d)", Assert.Single(written));
    }
}
