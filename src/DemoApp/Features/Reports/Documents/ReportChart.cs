using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using DemoApp.Features.Reports.Model;

namespace DemoApp.Features.Reports.Documents;

/// <summary>
/// Computes the geometry of the report's charts, which Chart.cshtml draws as SVG. Horizontal positions are percentages, so a chart keeps its
/// height and its font size on a phone.
/// </summary>
internal sealed class ReportChart(Report report, TimeAxis axis, ReportBands bands)
{
    public const int Height = 96;
    public const int Top = 22;
    private const int MaxBars = 240;
    private const double SlowestPower = 4;  // 10 s
    private const double FastestPower = -1;  // 0.1 ms

    private readonly SecondColumns seconds = report.Seconds;

    private long From => axis.From;

    private long Length => axis.Length;

    /// <summary>Stacks the requests by status code. Without any, it shows the built-in visitor's.</summary>
    public ChartModel Requests(SiteColumns site)
    {
        var rows = Enumerable.Range(0, seconds.At.Length).Select(site.Row).ToArray();
        var isVisitor = rows.All(row => row.Requests.Total == 0);
        var counts = rows.Select(row => isVisitor && row.Visit.Status is { } status ? row.Requests.With(status) : row.Requests).ToArray();
        var bin = Math.Max(seconds.Step, (int)Math.Ceiling(Length / (double)MaxBars));
        var bins = Enumerable.Range(0, seconds.At.Length).GroupBy(i => (seconds.At[i] - From) / bin);
        var bars = bins.Select(bar => (bar.Key, Parts: new[]
        {
            ("ok", bar.Sum(i => counts[i].Ok)), ("refused", bar.Sum(i => counts[i].Refused)), ("silent", bar.Sum(i => counts[i].Silent)),
            ("other", bar.Sum(i => counts[i].Busy + counts[i].Other)),
        })).ToArray();
        var max = bars.Max(bar => bar.Parts.Sum(part => part.Item2));
        if (max == 0)
        {
            return new("No requests.");
        }
        var rectangles = new List<(string, double, double, double, double)>();
        foreach (var (index, parts) in bars)
        {
            var stacked = 0d;
            foreach (var (part, count) in parts.Where(part => part.Item2 > 0))
            {
                var height = count * (double)Height / (isVisitor ? 2 * max : max);
                stacked += height;
                rectangles.Add((part, Share(From + (index * bin)), Top + Height - stacked, Math.Max(0.08, 95d * bin / Length), height));
            }
        }
        var caption = isVisitor ? "Built-in visitor, one probe per second (no attendee sent a request)"
            : $"Requests per {(bin == 1 ? "second" : $"{bin} seconds")} (peak {max})";
        return Frame(site, caption) with { Bars = rectangles };
    }

    /// <summary>Uses a logarithmic scale, so that both a fast response and a timeout are visible.</summary>
    public ChartModel Latency(SiteColumns site)
    {
        double?[] visitor = [.. (site.VisitorMs ?? []).Select(ms => (double?)ms)];
        double[] gridLines = [1, 10, 100, 1000];
        if (site.P99.All(ms => ms is null) && visitor.Any(ms => ms is not null))
        {
            return Curve(site, "Built-in visitor's latency", visitor, visitor, Scale, gridLines);
        }
        var chart = Curve(
            site, "Latency, p50-p99", [.. site.P50.Select(ms => (double?)ms)], [.. site.P99.Select(ms => (double?)ms)], Scale, gridLines);
        return Steps(visitor, ms => Y(Scale(ms))) is { Length: > 0 } path
            ? chart with { Caption = $"{chart.Caption}. Blue: built-in visitor", VisitorPath = path } : chart;

        static double Scale(double ms) => (Math.Log10(Math.Max(ms, 0.1)) - FastestPower) / (SlowestPower - FastestPower);
    }

    public ChartModel Lag(SiteColumns site)
    {
        var lag = site.LagMs.Select(ms => (double?)ms).ToArray();
        var max = Math.Max(10, lag.Max() ?? 0);
        return Curve(site, "Replication lag to other clusters", lag, lag, ms => ms / max, [max]);
    }

    /// <summary>Plots the band between two series. An unknown value leaves a gap.</summary>
    /// <param name="scale">Maps milliseconds to a fraction of the height.</param>
    private ChartModel Curve(SiteColumns site, string title, double?[] low, double?[] high, Func<double, double> scale, double[] gridLines)
    {
        if (high.All(ms => ms is null))
        {
            return new($"{title}: unknown.");
        }
        return Frame(site, $"{title} (peak {Time(high.Max() ?? 0)})") with
        {
            GridLines = [.. gridLines.Select(ms => (Time(ms), Top + Place(ms)))],
            AreaPath = Between(low, high, Place),
            LinePath = Steps(low, Place) + Steps(high, Place),
        };

        double Place(double ms) => Y(scale(ms));
    }

    private ChartModel Frame(SiteColumns site, string caption) =>
        new(caption, $"{site.Site}: {caption}") { Axis = axis, Outages = bands.Outages(site), Marks = Marks(site.Site) };

    private static double Y(double fraction) => Height * (1 - Math.Clamp(fraction, 0, 1));

    private static string Time(double ms) => ms >= 1000
        ? string.Create(CultureInfo.InvariantCulture, $"{ms / 1000:0.#} s") : string.Create(CultureInfo.InvariantCulture, $"{ms:0.#} ms");

    private string Steps(double?[] values, Func<double, double> y)
    {
        var path = new StringBuilder();
        for (var i = 0; i < values.Length; i++)
        {
            if (values[i] is { } value)
            {
                var draws = i > 0 && values[i - 1] is not null && seconds.At[i] - seconds.At[i - 1] <= seconds.Step ? 'L' : 'M';
                path.Append(CultureInfo.InvariantCulture, $"{draws}{Share(seconds.At[i]):0.##} {y(value):0.#}h{Width:0.###}");
            }
        }
        return path.ToString();
    }

    private string Between(double?[] low, double?[] high, Func<double, double> y)
    {
        var path = new StringBuilder();
        for (var i = 0; i < high.Length; i++)
        {
            if (low[i] is { } least && high[i] is { } most && least < most)
            {
                path.Append(CultureInfo.InvariantCulture, $"M{Share(seconds.At[i]):0.##} {y(most):0.#}h{Width:0.###}V{y(least):0.#}h-{Width:0.###}z");
            }
        }
        return path.ToString();
    }

    /// <summary>The width of one sample, in percent.</summary>
    private double Width => 100d * seconds.Step / Length;

    private double Share(double at) => axis.Share(at);

    private ImmutableArray<(string Word, double Place)> Marks(string site) =>
    [
        .. report.Events.Where(change => change.Cluster == site)
            .SelectMany(change => change.Marks ?? [], (change, word) => (word, Share(UnixTime.Seconds(change.At)) / 100)),
    ];
}

/// <summary>The model of Chart.cshtml. A chart without a <paramref name="Description"/> has no data and shows only its caption.</summary>
public sealed record ChartModel(string Caption, string? Description = null)
{
    public IReadOnlyList<(string Class, double X, double Y, double Width, double Height)> Bars { get; init; } = [];

    public IReadOnlyList<(string Label, double Y)> GridLines { get; init; } = [];

    public string? AreaPath { get; init; }

    public string? LinePath { get; init; }

    public string? VisitorPath { get; init; }

    public TimeAxis? Axis { get; init; }

    /// <summary>The chart shades these periods, so that an outage is visible even where it left no data.</summary>
    public IReadOnlyList<BandSegment> Outages { get; init; } = [];

    public ImmutableArray<(string Word, double Place)> Marks { get; init; } = [];
}
