using System.Globalization;
using System.IO.Compression;
using DemoApp.Features.Reports.Documents;
using DemoApp.Features.Reports.Model;
using DemoApp.Features.Reports.Storage;
using DemoApp.Platform.Files;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Documents;

/// <summary>Checks the report's figures on runs that the lab recorded: those in tests/data/runs, and those of each release.</summary>
public sealed class RecordedRunTests
{
    private static readonly string Data = Path.Combine(ContentRoot.Find(AppContext.BaseDirectory), "tests", "data");

    public static TheoryData<string> Runs =>
        [.. Directory.EnumerateFiles(Data, "report-*.json.gz", SearchOption.AllDirectories).Select(file => Path.GetRelativePath(Data, file))];

    [Theory]
    [MemberData(nameof(Runs))]
    public void Figures_OfARecordedRun_AgreeWithItsBandsAndFitIntoTheRun(string file)
    {
        var report = Read(file);
        var site = report.FirstBroken()!;
        var axis = new TimeAxis(report);
        var bands = new ReportBands(report, axis).All().Where(band => band.Site == site.Site).ToArray();
        var figures = ReportHeadline.Figures(report).Where(figure => figure.IsMeasured && figure.Value.EndsWith('s'))
            .ToDictionary(figure => figure.Name, figure => Seconds(figure.Value));
        var run = (report.EndedAt!.Value - report.BeganAt).TotalSeconds;

        AssertAgrees("Database downtime", "Database", segment => segment.Class != "ok");
        if (site.Visitor is not null)
        {
            AssertAgrees("Shop downtime", "Shop", segment => segment.Class != "ok");
        }
        AssertAgrees("No pod ready", "Redis pods", segment => segment.Word == "0 ready");
        Assert.InRange(figures.GetValueOrDefault("Pods back, database not"), 0, figures["Database downtime"]);
        Assert.All(figures.Values, seconds => Assert.InRange(seconds, 0, Math.Round(run)));

        void AssertAgrees(string figure, string part, Func<BandSegment, bool> counts)
        {
            // A band starts before the run, possibly in the previous outage.
            var segments = bands.Single(band => band.Part == part).Segments
                .Where(segment => counts(segment) && segment.X + segment.Width > axis.Share(UnixTime.Seconds(report.BeganAt))).ToArray();
            var drawn = segments.Sum(segment => Seconds(segment.Duration));
            // Each segment is rounded by itself. A gap in the recording is not drawn, but the state before it counts.
            var (rounding, gaps) = (Math.Ceiling(segments.Length / 2d), axis.Length - report.Seconds.At.Length);
            Assert.InRange(figures.GetValueOrDefault(figure), drawn - rounding, drawn + rounding + gaps);
        }
    }

    [Theory]
    [InlineData("outage", "Shop downtime 34 s; Database downtime 34 s; No pod ready 11 s; Pods back, database not 9 s")]
    [InlineData("second-round", "Shop downtime 0 s; Database downtime 36 s; No pod ready 12 s; Pods back, database not 8 s")]
    [InlineData("two-pods", "Shop downtime 8 s; Database downtime 9 s")]
    [InlineData("partition", "Shop downtime 12 s; Database downtime 12 s")]
    public void Figures_OfARecordedFailure_ShowOnlyItsOwnTakeaways(string name, string expected) => Assert.Equal(
        expected,
        string.Join("; ", ReportHeadline.Figures(Read($"runs/report-{name}.json.gz")).SkipLast(1).Select(one => $"{one.Name} {one.Value}")));

    private static double Seconds(string duration) =>
        duration == "under 1 s" ? 0 : double.Parse(duration.Split(' ')[0], CultureInfo.InvariantCulture);

    internal static Report Read(string file)
    {
        using var reader = new StreamReader(new GZipStream(File.OpenRead(Path.Combine(Data, file)), CompressionMode.Decompress));
        return ReportJson.Read(reader.ReadToEnd(), file)!;
    }
}
