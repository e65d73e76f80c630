using DemoApp.Features.Reports.Documents;
using DemoApp.Features.Reports.Figures;
using DemoApp.Features.Reports.Model;
using DemoApp.Tests.Features.Diagnosis;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Documents;

/// <summary>A report does not say that a database was down while kubectl showed it running.</summary>
public sealed class RunningDatabaseTests
{
    private const string Down = "Database downtime: 6 s, down or silent";

    /// <param name="script">The <see cref="Facts"/> of seconds 1 to 6.</param>
    [Theory]
    [InlineData("refused errors", "Database downtime: 6 s, it answered, but rejected the shop's requests", "serving errors serving")]
    [InlineData(
        "refused empty 2, refused empty 2, refused empty",
        "Database downtime: 0 s, down or silent; Database unknown: 6 s, unreachable, because its Service had no endpoint",
        "serving serving")]
    [InlineData("refused empty, refused empty 2", Down, "serving down serving")]
    [InlineData("refused empty 1, refused empty", Down, "serving down serving")]
    [InlineData("refused errors, refused", Down, "serving down serving")]
    public void Database_ThatFailedItsShop_IsDescribedAsItWasSeen(string script, string figures, string band)
    {
        var report = Play(script.Split(", "));

        var shown = ReportHeadline.Figures(report).Where(figure => figure.Name.StartsWith("Database", StringComparison.Ordinal));
        var database = new ReportBands(report, new(report)).All().Single(drawn => drawn.Part == "Database");

        Assert.Equal(figures, string.Join("; ", shown.Select(figure => $"{figure.Name}: {figure.Value}, {figure.Meaning}")));
        Assert.Equal(band, string.Join(' ', database.Segments.Select(segment => segment.Word)));
        Assert.Equal(6, ReportFigures.Measure(report)!.ShopDowntimeSeconds);
    }

    /// <summary>Each state holds for a second, and the last until the repair.</summary>
    private static Report Play(string[] states)
    {
        var report = Samples.Visited("ok 500 500 500 500 500 500 ok");
        var site = report.Sites[0].Site;
        var events = states.Select((words, index) => Observe(words, index + 1)).Append(Observe("ok", 7));
        return report with { Start = [report.Start[0] with { Facts = Record("ok") }], Events = [.. events] };

        RecordedFacts Record(string words) => RecordedFacts.From(Facts.Parse(words, site));

        TimelineEvent Observe(string words, int second) => new(second, Samples.Began.AddSeconds(second), EventKind.State, site, "", words)
        {
            Facts = new Dictionary<string, RecordedFacts> { [site] = Record(words) },
        };
    }
}
