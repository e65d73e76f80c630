using System.Diagnostics.Metrics;

namespace DemoApp.Platform.Telemetry.Scraping;

/// <summary>
/// An instrument's name as Prometheus knows it: dots become underscores, then the unit, then <c>_total</c> for what only grows. The same
/// rule a collector has that takes the instruments by OTLP, so dashboards fit both ways.
/// </summary>
internal static class MetricName
{
    public static string Of(Instrument instrument, bool onlyGrows)
    {
        var name = instrument.Name.Replace('.', '_');
        var unit = instrument.Unit switch
        {
            "s" => "_seconds",
            "By" => "_bytes",
            _ => "",
        };
        return $"{name}{unit}{(onlyGrows ? "_total" : "")}";
    }
}
