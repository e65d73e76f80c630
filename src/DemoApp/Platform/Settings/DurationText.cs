using System.Globalization;
using System.Text.RegularExpressions;

namespace DemoApp.Platform.Settings;

/// <summary>Parses and formats durations as kubectl writes them: <c>200ms</c>, <c>30s</c>, <c>1h30m</c>.</summary>
internal static partial class DurationText
{
    /// <summary>Returns "42 s", "2 min" or "2 min 5 s", as the browser's format.js does.</summary>
    public static string ForPeople(long seconds) => Math.DivRem(seconds, 60) switch
    {
        (0, _) => $"{seconds} s",
        (var minutes, 0) => $"{minutes} min",
        var (minutes, rest) => $"{minutes} min {rest} s",
    };

    /// <summary>Parses a setting, which may also be in .NET's format <c>[d.]hh:mm[:ss[.fff]]</c>.</summary>
    /// <returns>Null if the text is not a duration.</returns>
    public static TimeSpan? ParseSetting(string text)
    {
        // .NET would read 24:00:00 as 24 days.
        var withUnits = Clock().Match(text) is { Success: true, Groups: var parts } ? $"{parts[1]}h{parts[2]}m{parts[3]}s" : text;
        return ParseUnits(withUnits) ?? (TimeSpan.TryParse(text, CultureInfo.InvariantCulture, out var value) ? value : null);
    }

    /// <summary>Whether <see cref="ParseSetting"/> assumes a unit: days for <c>1</c>, hours and minutes for <c>00:30</c>.</summary>
    public static bool IsAmbiguous(string text) =>
        ParseUnits(text) is null && text.Count(':') < 2 && ParseSetting(text) is { Ticks: > 0 };

    /// <returns>Null unless the text is one or more numbers, each with a unit.</returns>
    public static TimeSpan? ParseUnits(string text)
    {
        if (Units().Match(text) is not { Success: true, Groups: var groups })
        {
            return null;
        }
        var ticks = groups["number"].Captures.Zip(groups["unit"].Captures)
            .Sum(part => double.Parse(part.First.ValueSpan, CultureInfo.InvariantCulture) * TicksPer(part.Second.Value));
        return ticks < long.MaxValue ? TimeSpan.FromTicks((long)Math.Round(ticks)) : null;
    }

    public static string Format(TimeSpan duration)
    {
        (long Count, string Unit)[] parts =
            [((long)duration.TotalHours, "h"), (duration.Minutes, "m"), (duration.Seconds, "s"), (duration.Milliseconds, "ms")];
        return string.Concat(parts.Where(part => part.Count > 0).Select(part => $"{part.Count}{part.Unit}").DefaultIfEmpty("0s"));
    }

    private static long TicksPer(string unit) => unit.ToLowerInvariant() switch
    {
        "ms" => TimeSpan.TicksPerMillisecond,
        ['s', ..] => TimeSpan.TicksPerSecond,
        ['m', ..] => TimeSpan.TicksPerMinute,
        ['h', ..] => TimeSpan.TicksPerHour,
        _ => TimeSpan.TicksPerDay,
    };

    [GeneratedRegex(
        @"^\s*(?:(?<number>[0-9]+(?:\.[0-9]+)?|\.[0-9]+) ?(?<unit>ms|s|sec(?:ond)?s?|m|min(?:ute)?s?|h|hours?|d|days?)\s*){1,5}$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Units();

    [GeneratedRegex(@"^\s*([0-9]+):([0-5]?[0-9]):([0-5]?[0-9](?:\.[0-9]+)?)\s*$")]
    private static partial Regex Clock();
}
