using System.Globalization;
using System.Reflection;
using DemoApp.Platform.Files;
using Xunit;

namespace DemoApp.Tests.Documents;

/// <summary>Compares docs/limits.md with the constants in the code. Many of them are private, so it reads them by reflection.</summary>
public sealed class LimitsDocumentTests
{
    private const int Kibi = 1024;

    [Theory]
    [InlineData("body", "ServerLimits", "LargestBody", Kibi)]
    [InlineData("headers together", "ServerLimits", "LargestHeaders", Kibi)]
    [InlineData("form", "RequestBodies", "MaxFormFields")]
    [InlineData("form", "RequestBodies", "MaxFieldNameLength")]
    [InlineData("`Idempotency-Key`", "IdempotencyKeys", "Longest")]
    [InlineData("`Idempotency-Key`", "RequestId", "Longest")]
    [InlineData("wrong passcodes", "GuessLimit", "Allowed")]
    [InlineData("live streams", "FeedSeats", "Most")]
    [InlineData("live streams", "FeedSeats", "MostOfOne")]
    [InlineData("messages a live stream", "LiveFeed", "Behind")]
    [InlineData("hub connection", "LiveHub", "MostFeeds")]
    [InlineData("hub connection", "LiveHub", "LargestMessage", Kibi)]
    [InlineData("connections", "ServerLimits", "Connections")]
    [InlineData("connections", "ServerLimits", "Upgraded")]
    [InlineData("quantity", "CartChange", "MostOfOne")]
    [InlineData("carts and writes", "WriteQuota", "WritesPerUnit")]
    [InlineData("orders kept", "Checkout", "MaxOrders")]
    [InlineData("seconds between refreshes", "RefreshRate", "Most")]
    [InlineData("passcode", "PresenterOptions", "MinLength")]
    [InlineData("passcode", "KeyValidator", "MinLength")]
    [InlineData("reason", "EmergencyStop", "LongestReason")]
    [InlineData("operations kept", "OperationKeeper", "Kept")]
    [InlineData("operations kept", "OperationLog", "Kept")]
    [InlineData("pods and endpoints", "PlainText", "Most")]
    [InlineData("a text", "PlainText", "Longest")]
    [InlineData("timeline", "EventLog", "Kept")]
    [InlineData("reports", "ConfigMapKeeper", "Largest", 1000)]
    [InlineData("series", "PrometheusScraper", "MaxSeriesPerMetric")]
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
