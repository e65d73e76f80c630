using System.Diagnostics.Metrics;

namespace DemoApp.Platform.Telemetry.Scraping;

/// <summary>All that one instrument has measured, by labels.</summary>
internal sealed class Family
{
    /// <summary>Labels come from the configuration and from fixed words; the bound is for a mistake.</summary>
    private const int MostSeries = 2000;
    private readonly Lock gate = new();
    private readonly List<Series> series = [];
    private readonly bool adds;

    public Family(Instrument instrument)
    {
        Bounds = instrument is Histogram<double> histogram ? [.. histogram.Advice?.HistogramBucketBoundaries ?? []] : null;
        var onlyGrows = instrument is Counter<long> or Counter<double> or ObservableCounter<long> or ObservableCounter<double>;
        adds = !instrument.IsObservable;
        Name = MetricName.Of(instrument, onlyGrows);
        Help = instrument.Description ?? "";
        Type = Bounds is not null ? "histogram" : onlyGrows ? "counter" : "gauge";
    }

    public string Name { get; }

    public string Help { get; }

    public string Type { get; }

    public double[]? Bounds { get; }

    public void Measured(double value, ReadOnlySpan<KeyValuePair<string, object?>> labels)
    {
        lock (gate)
        {
            if (FindUnderGate(labels) is not { } known)
            {
                return;
            }
            if (adds)
            {
                known.Add(value);
            }
            else
            {
                known.Set(value);
            }
        }
    }

    /// <summary>What is observed is told whole each time: what is no longer told is no longer there.</summary>
    public void ForgetObserved()
    {
        if (!adds)
        {
            lock (gate)
            {
                series.Clear();
            }
        }
    }

    public void Read(Action<Series> read)
    {
        lock (gate)
        {
            series.ForEach(read);
        }
    }

    private Series? FindUnderGate(ReadOnlySpan<KeyValuePair<string, object?>> labels)
    {
        foreach (var each in series)
        {
            if (each.Has(labels))
            {
                return each;
            }
        }
        if (series.Count == MostSeries)
        {
            return null;
        }
        var found = new Series(labels.ToArray(), Bounds);
        series.Add(found);
        return found;
    }
}
