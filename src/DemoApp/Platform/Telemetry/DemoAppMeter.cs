using System.Diagnostics.Metrics;

namespace DemoApp.Platform.Telemetry;

/// <summary>
/// The program's instruments, all on one meter. Made once; the parts they read are asked when somebody scrapes, and never wait. Names,
/// labels and meanings: docs/metrics.md.
/// </summary>
internal sealed class DemoAppMeter
{
    public const string Name = "DemoApp";

    public DemoAppMeter(IMeterFactory meters, IEnumerable<IMeasured> parts)
    {
        var meter = meters.Create(Name);
        foreach (var part in parts)
        {
            part.AddTo(meter);
        }
    }
}

/// <summary>A part of the program that is measured.</summary>
internal interface IMeasured
{
    void AddTo(Meter meter);
}
