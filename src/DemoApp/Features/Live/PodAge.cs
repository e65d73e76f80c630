using System.Globalization;

namespace DemoApp.Features.Live;

/// <summary>Formats ages as kubectl does (HumanDuration in apimachinery), with less precision for older pods.</summary>
internal static class PodAge
{
    private const long Minute = 60;
    private const long Hour = 60 * Minute;
    private const long Day = 24 * Hour;
    private const long Year = 365 * Day;

    /// <summary>Each row gives the units for ages below its limit.</summary>
    private static readonly (long Below, (long Seconds, char Name) Unit, (long Seconds, char Name)? Small)[] Forms =
    [
        (2 * Minute, (1, 's'), null),
        (10 * Minute, (Minute, 'm'), (1, 's')),
        (3 * Hour, (Minute, 'm'), null),
        (8 * Hour, (Hour, 'h'), (Minute, 'm')),
        (2 * Day, (Hour, 'h'), null),
        (8 * Day, (Day, 'd'), (Hour, 'h')),
        (2 * Year, (Day, 'd'), null),
        (8 * Year, (Year, 'y'), (Day, 'd')),
        (long.MaxValue, (Year, 'y'), null),
    ];

    public static string Of(TimeSpan age)
    {
        var seconds = Math.Max(0, (long)age.TotalSeconds);
        var (_, unit, smallUnit) = Forms.First(form => seconds < form.Below);
        var text = string.Create(CultureInfo.InvariantCulture, $"{seconds / unit.Seconds}{unit.Name}");
        if (smallUnit is not { } small)
        {
            return text;
        }

        var rest = seconds % unit.Seconds / small.Seconds;
        return rest > 0 ? string.Create(CultureInfo.InvariantCulture, $"{text}{rest}{small.Name}") : text;
    }
}
