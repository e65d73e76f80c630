using System.Diagnostics.Metrics;

namespace DemoApp.Platform.Telemetry.Scraping;

/// <summary>Listens to the program's own instruments and hands out what they have measured, in the text format of Prometheus.</summary>
/// <remarks>
/// The exporter that OpenTelemetry has for this is a preview, and would have the whole SDK loaded in every lab for one page of text. The
/// instruments are the runtime's own, so both can listen to them.
/// </remarks>
internal sealed class MetricsCollector : IDisposable
{
    private readonly Lock scraping = new();
    private readonly MeterListener listener = new();
    private readonly List<Family> families = [];

    /// <param name="meters">Only instruments of this factory are listened to: another host in the process has its own.</param>
    public MetricsCollector(IMeterFactory meters)
    {
        listener.InstrumentPublished = (instrument, listening) =>
        {
            if (instrument.Meter.Name == DemoAppMeter.Name && instrument.Meter.Scope == meters)
            {
                var family = new Family(instrument);
                lock (scraping)
                {
                    families.Add(family);
                }
                listening.EnableMeasurementEvents(instrument, family);
            }
        };
        listener.SetMeasurementEventCallback<long>(static (_, value, labels, family) => ((Family)family!).Measured(value, labels));
        listener.SetMeasurementEventCallback<double>(static (_, value, labels, family) => ((Family)family!).Measured(value, labels));
        listener.Start();
    }

    public string Scrape()
    {
        lock (scraping)
        {
            families.ForEach(static family => family.ForgetObserved());
            listener.RecordObservableInstruments();
            var text = new MetricsText();
            foreach (var family in families.OrderBy(static family => family.Name, StringComparer.Ordinal))
            {
                text.Append(family);
            }
            return text.ToString();
        }
    }

    public void Dispose() => listener.Dispose();
}
