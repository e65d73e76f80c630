using System.Diagnostics.Metrics;

namespace DemoApp.Platform.Telemetry;

/// <summary>Shorter words for what is read when somebody scrapes.</summary>
internal static class Observed
{
    public static void Gauge(
        this Meter meter, string name, string? unit, string description, Func<IEnumerable<Measurement<double>>> read) =>
        meter.CreateObservableGauge(name, read, unit, description);

    /// <summary>What only grows; the values are totals.</summary>
    public static void Counter(
        this Meter meter, string name, string? unit, string description, Func<IEnumerable<Measurement<double>>> read) =>
        meter.CreateObservableCounter(name, read, unit, description);

    public static Measurement<double> Of(double value, params KeyValuePair<string, object?>[] labels) => new(value, labels);

    public static Measurement<double> Of(bool holds, params KeyValuePair<string, object?>[] labels) => new(holds ? 1 : 0, labels);

    public static KeyValuePair<string, object?> Label(string key, string value) => new(key, value);

    public static KeyValuePair<string, object?> Site(string name) => new("site", name);

    public static KeyValuePair<string, object?> Cluster(string name) => new("cluster", name);
}
