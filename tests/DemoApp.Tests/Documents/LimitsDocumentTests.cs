using System.Globalization;
using System.Reflection;
using DemoApp.Platform.Files;
using Xunit;

namespace DemoApp.Tests.Documents;

/// <summary>docs/limits.md is where every limit is written down. One that is changed in the program is missed here.</summary>
public sealed class LimitsDocumentTests
{
    private const int Kibi = 1024;

    [Theory]
    [InlineData("body", "Hosting.Edge.ServerLimits", "LargestBody", Kibi)]
    [InlineData("headers together", "Hosting.Edge.ServerLimits", "LargestHeaders", Kibi)]
    [InlineData("form", "Platform.Edge.RequestBodies", "MaxFormFields")]
    [InlineData("form", "Platform.Edge.RequestBodies", "MaxFieldNameLength")]
    [InlineData("`Idempotency-Key`", "Operations.IdempotencyKeys", "Longest")]
    [InlineData("`Idempotency-Key`", "Shop.Carts.RequestId", "Longest")]
    [InlineData("wrong passcodes", "Admin.GuessLimit", "Allowed")]
    [InlineData("live streams", "Live.FeedSeats", "Most")]
    [InlineData("live streams", "Live.FeedSeats", "MostOfOne")]
    [InlineData("messages a live stream", "Live.LiveFeed", "Behind")]
    [InlineData("hub connection", "Live.LiveHub", "MostFeeds")]
    [InlineData("hub connection", "Live.LiveHub", "LargestMessage", Kibi)]
    [InlineData("connections", "Hosting.Edge.ServerLimits", "Connections")]
    [InlineData("connections", "Hosting.Edge.ServerLimits", "Upgraded")]
    [InlineData("quantity", "Shop.Carts.CartChange", "MostOfOne")]
    [InlineData("orders kept", "Shop.Orders.OrderPlacing", "MostOrders")]
    [InlineData("seconds between refreshes", "Audience.RefreshRate", "Most")]
    [InlineData("passcode", "Admin.PresenterOptions", "Shortest")]
    [InlineData("passcode", "Auth.Keys.DataProtectionServices+KeyValidator", "MinLength")]
    [InlineData("reason", "Operations.EmergencyStop", "LongestReason")]
    [InlineData("operations kept", "Operations.Keeping.OperationKeeper", "Kept")]
    [InlineData("operations kept", "Operations.OperationLog", "Kept")]
    [InlineData("pods and endpoints", "Clusters.PlainText", "Most")]
    [InlineData("a text", "Clusters.PlainText", "Longest")]
    [InlineData("timeline", "Timeline.Events.EventLog", "Kept")]
    [InlineData("reports", "Timeline.Keeping.ConfigMapKeeper", "Largest", 1000)]
    [InlineData("series", "Platform.Telemetry.PrometheusScraper", "MaxSeriesPerMetric")]
    public void Limit_OfTheProgram_IsTheOneWrittenDown(string row, string type, string field, int unit = 1)
    {
        var constant = typeof(ContentRoot).Assembly.GetType($"DemoApp.{type}")?.GetField(field, BindingFlags.Static | BindingFlags.NonPublic | BindingFlags.Public);
        Assert.True(constant is { IsLiteral: true }, $"{type}.{field} is gone: correct this row, and docs/limits.md where the limit is another.");
        var limit = ((int)constant.GetRawConstantValue()! / unit).ToString("N0", CultureInfo.InvariantCulture);
        var written = File.ReadLines(Path.Combine(ContentRoot.Find(AppContext.BaseDirectory), "docs", "limits.md"))
            .Where(line => line.StartsWith($"| {row}", StringComparison.Ordinal));
        Assert.Matches($@"(?<![\d,]){limit}(?![\d,]\d)", Assert.Single(written));
    }
}
