using System.Globalization;
using System.Reflection;
using DemoApp.Platform.Files;
using Xunit;

namespace DemoApp.Tests.Documents;

/// <summary>Compares docs/limits.md with the constants of those limits that no other test reaches.</summary>
public sealed class LimitsDocumentTests
{
    [Theory]
    [InlineData("operations kept", "OperationKeeper", "Kept")]
    [InlineData("operations kept", "OperationLog", "Kept")]
    [InlineData("timeline", "EventLog", "Kept")]
    [InlineData("reports", "ConfigMapKeeper", "Largest", 1000)]
    public void Limit_OfTheProgram_IsTheOneWrittenDown(string row, string type, string field, int unit = 1)
    {
        var constant = typeof(ContentRoot).Assembly.GetTypes().Where(candidate => candidate.Name == type)
            .Select(candidate => candidate.GetField(field, BindingFlags.Static | BindingFlags.NonPublic | BindingFlags.Public))
            .SingleOrDefault(candidate => candidate is { IsLiteral: true });
        Assert.True(constant is not null, $"There is no constant {type}.{field}. Update this row and docs/limits.md.");
        var limit = ((int)constant.GetRawConstantValue()! / unit).ToString("N0", CultureInfo.InvariantCulture);
        var written = File.ReadLines(Path.Combine(ContentRoot.Find(AppContext.BaseDirectory), "docs", "limits.md"))
            .Where(line => line.StartsWith($"| {row}", StringComparison.Ordinal));
        Assert.Matches($@"(?<![\d,]){limit}(?![\d,]\d)", Assert.Single(written));
    }
}
