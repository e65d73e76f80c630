using System.Globalization;
using System.Text;

namespace DemoApp.Platform.Telemetry.Scraping;

/// <summary>The text exposition format of Prometheus, version 0.0.4.</summary>
internal sealed class MetricsText
{
    public const string ContentType = "text/plain; version=0.0.4; charset=utf-8";
    private readonly StringBuilder text = new();

    /// <summary>A family without a value is told all the same: who looks for it learns that it is there.</summary>
    public void Append(Family family)
    {
        text.Append(CultureInfo.InvariantCulture, $"# HELP {family.Name} {Escaped(family.Help)}\n# TYPE {family.Name} {family.Type}\n");
        family.Read(series =>
        {
            if (family.Bounds is { } bounds)
            {
                Histogram(family.Name, series, bounds);
            }
            else
            {
                Line(family.Name, series.Labels, null, series.Value);
            }
        });
    }

    public override string ToString() => text.ToString();

    private void Histogram(string name, Series series, double[] bounds)
    {
        var count = 0L;
        for (var n = 0; n < bounds.Length; n++)
        {
            Line($"{name}_bucket", series.Labels, Number(bounds[n]), count += series.Buckets[n]);
        }
        count += series.Buckets[bounds.Length];
        Line($"{name}_bucket", series.Labels, "+Inf", count);
        Line($"{name}_sum", series.Labels, null, series.Value);
        Line($"{name}_count", series.Labels, null, count);
    }

    private void Line(string name, KeyValuePair<string, object?>[] labels, string? bound, double value)
    {
        text.Append(name);
        var open = '{';
        foreach (var (key, word) in labels)
        {
            text.Append(open).Append(key.Replace('.', '_')).Append("=\"")
                .Append(Escaped($"{word}").Replace("\"", "\\\"", StringComparison.Ordinal)).Append('"');
            open = ',';
        }
        if (bound is not null)
        {
            text.Append(open).Append("le=\"").Append(bound).Append('"');
            open = ',';
        }
        text.Append(open == ',' ? "} " : " ").Append(Number(value)).Append('\n');
    }

    private static string Number(double value) => double.IsPositiveInfinity(value) ? "+Inf"
        : double.IsNegativeInfinity(value) ? "-Inf" : value.ToString("R", CultureInfo.InvariantCulture);

    private static string Escaped(string words) =>
        words.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("\n", "\\n", StringComparison.Ordinal);
}
