using System.Text.RegularExpressions;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Telemetry;

/// <summary>docs/metrics.md and a running program name the same metrics, of the same types, with the same labels.</summary>
[Collection(Labs.Clusters)]
public sealed partial class MetricsDocumentTests(SharedLab shared) : SharedLabTests(shared)
{
    [Fact]
    public async Task Metrics_OfARunningProgram_AreThoseOfTheDocument()
    {
        var document = await File.ReadAllTextAsync(
            Path.Combine(Repository.Root, "docs", "metrics.md"), TestContext.Current.CancellationToken);
        var text = (await Lab.PageAsync("/metrics")).Body;

        string[] documented = [.. Row().Matches(document).Select(row => $"{row.Groups[1]} {row.Groups[2]}").Order(StringComparer.Ordinal)];
        string[] told = [.. Type().Matches(text).Select(type => $"{type.Groups[1]} {type.Groups[2]}").Order(StringComparer.Ordinal)];
        // A metric without a series is absent from a scrape.
        Assert.Empty(told.Except(documented));
        Assert.Contains("demoapp_requests_total counter", told);
        var labels = Row().Matches(document).ToDictionary(row => row.Groups[1].Value, row =>
            string.Join(", ", row.Groups[3].Value.Trim().Split(", ").Order(StringComparer.Ordinal)));
        Assert.All(Sample().Matches(text), sample => Assert.Equal(
            labels[Part().Replace(sample.Groups[1].Value, "")],
            string.Join(", ", Label().Matches(sample.Groups[2].Value).Select(label => label.Groups[1].Value).Where(name => name != "le"))),
            throwIfEmpty: true);
    }

    [GeneratedRegex(@"(?m)^\| `(\w+)` \| (\w+) \|([^|]*)\|")]
    private static partial Regex Row();

    [GeneratedRegex(@"(?m)^# TYPE (\w+) (\w+)$")]
    private static partial Regex Type();

    [GeneratedRegex(@"(?m)^(\w+)(\{.*\})? \S+$")]
    private static partial Regex Sample();

    [GeneratedRegex("(\\w+)=\"")]
    private static partial Regex Label();

    [GeneratedRegex("(?<=_seconds)_(bucket|sum|count)$")]
    private static partial Regex Part();
}
