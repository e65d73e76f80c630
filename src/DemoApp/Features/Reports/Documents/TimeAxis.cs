using DemoApp.Features.Reports.Model;
using DemoApp.Platform;

namespace DemoApp.Features.Reports.Documents;

/// <summary>The time axis of a report's bands and charts. Positions are percentages, and labels count from the break.</summary>
public sealed class TimeAxis
{
    /// <summary>More labels than this would overlap on a phone.</summary>
    private const int MaxTicks = 6;
    private static readonly long[] TickSteps = [5, 10, 15, 30, 60, 120, 300, 600, 900, 1800];

    private readonly double began;

    internal TimeAxis(Report report)
    {
        var seconds = report.Seconds;
        (From, Length) = (seconds.At[0], Math.Max(1, seconds.At[^1] + seconds.Step - seconds.At[0]));
        began = UnixTime.Seconds(report.BeganAt);
    }

    /// <summary>The start, in seconds since 1970.</summary>
    internal long From { get; }

    internal long Length { get; }

    internal IEnumerable<(string Label, double X)> Ticks
    {
        get
        {
            // After a jump of the clock, a run can span years.
            var wholeHours = ((Length / MaxTicks / 3600) + 1) * 3600;
            var step = TickSteps.FirstOrDefault(seconds => Length <= seconds * MaxTicks, wholeHours);
            for (var offset = (long)Math.Ceiling((From - began) / step) * step; began + offset <= From + Length; offset += step)
            {
                yield return (ClockText.Format(offset), Share(began + offset));
            }
        }
    }

    internal double Share(double at) => Math.Clamp((at - From) * 100 / Length, 0, 100);
}
