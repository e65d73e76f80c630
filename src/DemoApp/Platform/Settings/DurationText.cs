using System.Globalization;
using System.Text.RegularExpressions;
using System.Xml;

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

    /// <summary>Parses a time with units, <c>[d.]hh:mm:ss[.fff]</c>, or ISO 8601. Only 0 needs no unit.</summary>
    /// <returns>Null if the text is not such a time, or is negative.</returns>
    public static TimeSpan? Parse(string text)
    {
        if (text.Trim() == "0")
        {
            return TimeSpan.Zero;
        }
        if (Clock().Match(text) is { Success: true, Groups: var parts })
        {
            // TimeSpan.Parse would read 24:00:00 as 24 days.
            return ParseUnits($"0{parts[1]}d{parts[2]}h{parts[3]}m{parts[4]}s");
        }
        return text.StartsWith('P') ? ParseIso(text) : ParseUnits(text);
    }

    /// <summary>Parses a value whose documented unit is the second, so that a number alone is allowed too.</summary>
    public static TimeSpan? ParseSeconds(string text)
    {
        var isNumber = text.Trim().All(character => char.IsAsciiDigit(character) || character == '.');
        return Parse(isNumber ? $"{text.Trim()}s" : text);
    }

    private static TimeSpan? ParseIso(string text)
    {
        try
        {
            return XmlConvert.ToTimeSpan(text);
        }
        catch (Exception e) when (e is FormatException or OverflowException)
        {
            return null;
        }
    }

    /// <returns>Null unless the text is one or more numbers, each with a unit.</returns>
    private static TimeSpan? ParseUnits(string text)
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

    [GeneratedRegex(@"^\s*(?:([0-9]+)\.)?([0-9]+):([0-5]?[0-9]):([0-5]?[0-9](?:\.[0-9]+)?)\s*$")]
    private static partial Regex Clock();
}
