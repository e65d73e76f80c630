using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using DemoApp.Features.Reports.Seconds;

namespace DemoApp.Features.Reports.Documents;

/// <summary>
/// Charts drawn here, as they are to be printed: no script draws them. Colours are the style sheet's. Places along the time are shares of the
/// width, so that a phone's chart is as high as a page's, and its words as large.
/// </summary>
internal sealed class ReportChart(Report report)
{
    private const int Height = 96;
    private const int Head = 22;
    private const int MostBars = 240;
    private const double SlowestPower = 4;  // 10 s
    private const double FastestPower = -1;  // 0.1 ms

    private readonly SecondColumns seconds = report.Seconds;

    private long From => seconds.At[0];

    private long Length => Math.Max(1, seconds.At[^1] + seconds.Step - From);

    /// <summary>Requests by what they got, one on the other.</summary>
    public void Requests(StringBuilder text, SiteColumns site)
    {
        var bin = Math.Max(seconds.Step, (int)Math.Ceiling(Length / (double)MostBars));
        var bins = Enumerable.Range(0, seconds.At.Length).GroupBy(i => (seconds.At[i] - From) / bin);
        var bars = bins.Select(bar => (bar.Key, Parts: new[]
        {
            ("ok", bar.Sum(i => site.Ok[i])), ("refused", bar.Sum(i => site.Refused[i])), ("silent", bar.Sum(i => site.Silent[i])),
            ("other", bar.Sum(i => site.Busy[i] + site.Other[i])),
        })).ToArray();
        var most = bars.Max(bar => bar.Parts.Sum(part => part.Item2));
        if (most == 0)
        {
            text.Html($"<p class=\"soft small\">No requests.</p>");
            return;
        }
        var unit = bin == 1 ? "a second" : $"in {bin} seconds";
        Open(text, $"Requests of {site.Site} by status code, at most {most} {unit}", $"Requests, at most {most} {unit}");
        foreach (var (name, parts) in bars)
        {
            var below = 0d;
            foreach (var (part, count) in parts.Where(part => part.Item2 > 0))
            {
                var height = count * (double)Height / most;
                below += height;
                text.Append(CultureInfo.InvariantCulture,
                    $"<rect class=\"{part}\" x=\"{Share(From + (name * bin)):0.##}%\" y=\"{Head + Height - below:0.##}\" "
                    + $"width=\"{Math.Max(0.08, (95d * bin) / Length):0.##}%\" height=\"{height:0.##}\"/>");
            }
        }
        Close(text, site.Site);
    }

    /// <summary>From the median to the slowest hundredth, on a scale on which a fast answer and a timeout are both seen.</summary>
    public void Latency(StringBuilder text, SiteColumns site) => Curve(
        text, site.Site, "Latency, p50 to p99", [.. site.P50.Select(ms => (double?)ms)], [.. site.P99.Select(ms => (double?)ms)],
        ms => (Math.Log10(Math.Max(ms, 0.1)) - FastestPower) / (SlowestPower - FastestPower), [1, 10, 100, 1000]);

    public void Lag(StringBuilder text, SiteColumns site)
    {
        var lag = site.LagMs.Select(ms => (double?)ms).ToArray();
        var most = Math.Max(10, lag.Max() ?? 0);
        Curve(text, site.Site, "Replication lag of the other sites", lag, lag, ms => ms / most, [most]);
    }

    /// <summary>Stripes tell 504 from 500 without their colours. Once a page.</summary>
    public static void Stripes(StringBuilder text) => text.Append(
        "<svg class=\"stripes\" width=\"0\" height=\"0\" aria-hidden=\"true\">"
        + "<pattern id=\"stripes\" width=\"6\" height=\"6\" patternUnits=\"userSpaceOnUse\" patternTransform=\"rotate(45)\">"
        + "<rect width=\"3.4\" height=\"6\"/></pattern></svg>");

    /// <summary>What lies between two figures over time; where they are not known there is a gap.</summary>
    /// <param name="scale">Milliseconds to a share of the height.</param>
    /// <param name="lines">Milliseconds that have a line and a word.</param>
    private void Curve(
        StringBuilder text, string site, string title, double?[] low, double?[] high, Func<double, double> scale, double[] lines)
    {
        if (high.All(ms => ms is null))
        {
            text.Html($"<p class=\"soft small\">{title}: unknown.</p>");
            return;
        }
        var caption = string.Create(CultureInfo.InvariantCulture, $"{title}, at most {Time(high.Max() ?? 0)}");
        Open(text, $"{caption}, of {site}", caption);
        foreach (var ms in lines)
        {
            text.Append(CultureInfo.InvariantCulture, $"<line class=\"base\" x2=\"100%\" y1=\"{Head + Y(ms):0.#}\" y2=\"{Head + Y(ms):0.#}\"/>");
        }
        text.Append(CultureInfo.InvariantCulture,
            $"<svg y=\"{Head}\" width=\"100%\" height=\"{Height}\" viewBox=\"0 0 100 {Height}\" preserveAspectRatio=\"none\">");
        text.Append(CultureInfo.InvariantCulture, $"<path class=\"between\" d=\"{Between(low, high, Y)}\"/>");
        text.Append(CultureInfo.InvariantCulture, $"<path class=\"line\" d=\"{Steps(low, Y)}{Steps(high, Y)}\"/></svg>");
        foreach (var ms in lines)
        {
            text.Append(CultureInfo.InvariantCulture, $"<text class=\"scale\" y=\"{Head + Y(ms) - 3:0.#}\">{Time(ms)}</text>");
        }
        Close(text, site);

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

    /// <summary>Of one value, as a share of the chart's.</summary>
    private double Width => 100d * seconds.Step / Length;

    private double Share(double at) => (at - From) * 100 / Length;

    private static void Open(StringBuilder text, string label, string caption)
    {
        text.Html($"<figure class=\"chart-figure\"><figcaption class=\"small soft\">{caption}</figcaption>");
        text.Html($"<svg class=\"chart\" width=\"100%\" height=\"{Head + Height + 1}\" role=\"img\" aria-label=\"{label}\">");
    }

    private void Close(StringBuilder text, string site)
    {
        text.Append(CultureInfo.InvariantCulture, $"<line class=\"base\" x2=\"100%\" y1=\"{Head + Height}.5\" y2=\"{Head + Height}.5\"/>");
        ImmutableArray<(string Word, double Place)> marks = [.. ReportMarks.Of(report, site).Select(mark =>
            (mark.Word, Math.Clamp(Share(mark.Seen.At.ToUnixTimeMilliseconds() / 1000d), 0, 100) / 100))];
        foreach (var (_, place) in marks)
        {
            text.Append(CultureInfo.InvariantCulture, $"<line class=\"mark\" x1=\"{100 * place:0.##}%\" x2=\"{100 * place:0.##}%\" y1=\"{Head}\" y2=\"{Head + Height}\"/>");
        }
        ChartLabels.Write(text, marks, Head);
        text.Append("</svg></figure>");
    }
}
