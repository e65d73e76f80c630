using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using DemoApp.Features.Reports.Seconds;

namespace DemoApp.Features.Reports.Documents;

/// <summary>
/// Computes the geometry of the report's charts, which Chart.cshtml draws as SVG. Horizontal positions are percentages, so a chart keeps its
/// height and its font size on a phone.
/// </summary>
internal sealed class ReportChart(Report report)
{
    public const int Height = 96;
    public const int Top = 22;
    private const int MaxBars = 240;
    private const double SlowestPower = 4;  // 10 s
    private const double FastestPower = -1;  // 0.1 ms

    private readonly SecondColumns seconds = report.Seconds;

    private long From => seconds.At[0];

    private long Length => Math.Max(1, seconds.At[^1] + seconds.Step - From);

    /// <summary>Stacks the requests by status code.</summary>
    public ChartModel Requests(SiteColumns site)
    {
        var bin = Math.Max(seconds.Step, (int)Math.Ceiling(Length / (double)MaxBars));
        var bins = Enumerable.Range(0, seconds.At.Length).GroupBy(i => (seconds.At[i] - From) / bin);
        var bars = bins.Select(bar => (bar.Key, Parts: new[]
        {
            ("ok", bar.Sum(i => site.Ok[i])), ("refused", bar.Sum(i => site.Refused[i])), ("silent", bar.Sum(i => site.Silent[i])),
            ("other", bar.Sum(i => site.Busy[i] + site.Other[i])),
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
                var height = count * (double)Height / max;
                stacked += height;
                rectangles.Add((part, Share(From + (index * bin)), Top + Height - stacked, Math.Max(0.08, 95d * bin / Length), height));
            }
        }
        var peak = $"at most {max} {(bin == 1 ? "a second" : $"in {bin} seconds")}";
        return new($"Requests, {peak}", $"Requests of {site.Site} by status code, {peak}") { Bars = rectangles, Marks = Marks(site.Site) };
    }

    /// <summary>Uses a logarithmic scale, so that both a fast response and a timeout are visible.</summary>
    public ChartModel Latency(SiteColumns site) => Curve(
        site.Site, "Latency, p50 to p99", [.. site.P50.Select(ms => (double?)ms)], [.. site.P99.Select(ms => (double?)ms)],
        ms => (Math.Log10(Math.Max(ms, 0.1)) - FastestPower) / (SlowestPower - FastestPower), [1, 10, 100, 1000]);

    public ChartModel Lag(SiteColumns site)
    {
        var lag = site.LagMs.Select(ms => (double?)ms).ToArray();
        var max = Math.Max(10, lag.Max() ?? 0);
        return Curve(site.Site, "Replication lag of the other sites", lag, lag, ms => ms / max, [max]);
    }

    /// <summary>Plots the band between two series. An unknown value leaves a gap.</summary>
    /// <param name="scale">Maps milliseconds to a fraction of the height.</param>
    private ChartModel Curve(string site, string title, double?[] low, double?[] high, Func<double, double> scale, double[] gridLines)
    {
        if (high.All(ms => ms is null))
        {
            return new($"{title}: unknown.");
        }
        var caption = $"{title}, at most {Time(high.Max() ?? 0)}";
        return new(caption, $"{caption}, of {site}")
        {
            GridLines = [.. gridLines.Select(ms => (Time(ms), Top + Y(ms)))],
            AreaPath = Between(low, high, Y),
            LinePath = Steps(low, Y) + Steps(high, Y),
            Marks = Marks(site),
        };

        double Y(double ms) => Height * (1 - Math.Clamp(scale(ms), 0, 1));
    }

    private static string Time(double ms) => ms >= 1000
        ? string.Create(CultureInfo.InvariantCulture, $"{ms / 1000:0.#} s") : string.Create(CultureInfo.InvariantCulture, $"{ms:0.#} ms");

    private string Steps(double?[] values, Func<double, double> y)
    {
        var path = new StringBuilder();
        for (var i = 0; i < values.Length; i++)
        {
            if (values[i] is { } value)
            {
                var draws = i > 0 && values[i - 1] is not null ? 'L' : 'M';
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

    private double Share(double at) => (at - From) * 100 / Length;

    private ImmutableArray<(string Word, double Place)> Marks(string site) =>
    [
        .. ReportMarks.Of(report, site)
            .Select(mark => (mark.Word, Math.Clamp(Share(mark.Seen.At.ToUnixTimeMilliseconds() / 1000d), 0, 100) / 100)),
    ];
}

/// <summary>The model of Chart.cshtml. A chart without a <paramref name="Description"/> has no data and shows only its caption.</summary>
public sealed record ChartModel(string Caption, string? Description = null)
{
    public IReadOnlyList<(string Class, double X, double Y, double Width, double Height)> Bars { get; init; } = [];

    public IReadOnlyList<(string Label, double Y)> GridLines { get; init; } = [];

    public string? AreaPath { get; init; }

    public string? LinePath { get; init; }

    public ImmutableArray<(string Word, double Place)> Marks { get; init; } = [];
}
