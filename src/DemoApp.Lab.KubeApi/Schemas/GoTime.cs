using System.Globalization;

namespace DemoApp.Lab.KubeApi.Schemas;

/// <summary>
/// Parses timestamps as Go's <c>time.Parse</c> does, with the same error messages, because kube-apiserver returns those. The result is in
/// UTC: to the second, or to the microsecond for fields of type MicroTime.
/// </summary>
internal sealed class GoTime
{
    /// <summary>Accepts any fraction of a second and drops it.</summary>
    public static readonly GoTime Seconds = new(
        "2006-01-02T15:04:05Z07:00", "yyyy-MM-dd'T'HH:mm:ss'Z'", "2006", "-", "01", "-", "02", "T", "15", ":", "04", ":", "05", "Z07:00");

    /// <summary>Requires exactly six fractional digits.</summary>
    public static readonly GoTime Microseconds = new(
        "2006-01-02T15:04:05.000000Z07:00", "yyyy-MM-dd'T'HH:mm:ss.ffffff'Z'",
        "2006", "-", "01", "-", "02", "T", "15", ":", "04", ":", "05", ".000000", "Z07:00");

    private readonly string layout;
    private readonly string outputFormat;
    private readonly string[] elements;

    private GoTime(string layout, string outputFormat, params string[] elements) =>
        (this.layout, this.outputFormat, this.elements) = (layout, outputFormat, elements);

    /// <returns>The timestamp as it is stored. One in year 0, 1 or 9999 is returned unchanged.</returns>
    /// <exception cref="FormatException">Has Go's error message.</exception>
    public string Normalize(string text)
    {
        var rest = text;
        var (year, month, day, hour, minute, second, ticks, zone) = (0, 0, 0, 0, 0, 0, 0L, (Hours: 0, Minutes: 0, IsWest: false));
        foreach (var element in elements)
        {
            var before = rest;
            var matches = element switch
            {
                "2006" => TryReadNumber(ref rest, 4, 4, out year),
                "01" => TryReadNumber(ref rest, 2, 2, out month),
                "02" => TryReadNumber(ref rest, 2, 2, out day),
                "15" => TryReadNumber(ref rest, 1, 2, out hour),
                "04" => TryReadNumber(ref rest, 2, 2, out minute),
                "05" => TryReadNumber(ref rest, 2, 2, out second),
                ".000000" => rest.Length > 6 && rest[0] is '.' or ',' && TryReadFraction(ref rest, 6, out ticks),
                "Z07:00" => TryReadZone(ref rest, out zone),
                _ => TrySkip(ref rest, element),
            };
            if (!matches)
            {
                throw new FormatException($"parsing time \"{text}\" as \"{layout}\": cannot parse \"{before}\" as \"{element}\"");
            }
            var outOfRange = element switch
            {
                "01" when month is < 1 or > 12 => "month",
                "15" when hour > 23 => "hour",
                "04" when minute > 59 => "minute",
                "05" when second > 59 => "second",
                "Z07:00" when zone.Hours > 24 => "time zone offset hour",
                "Z07:00" when zone.Minutes > 60 => "time zone offset minute",
                _ => null,
            };
            ThrowIfOutOfRange(text, outOfRange);
            if (element == "05" && this == Seconds && rest is ['.' or ',', >= '0' and <= '9', ..])
            {
                TryReadFraction(ref rest, rest.Skip(1).TakeWhile(char.IsAsciiDigit).Count(), out ticks);
            }
        }
        if (rest.Length > 0)
        {
            throw new FormatException($"parsing time \"{text}\": extra text: \"{rest}\"");
        }
        // Go accepts year 0 and treats it as a leap year.
        ThrowIfOutOfRange(text, day < 1 || day > DateTime.DaysInMonth(year == 0 ? 4 : year, month) ? "day" : null);
        if (year is 0 or 1 or 9999)
        {
            return text;
        }
        var local = new DateTime(year, month, day, hour, minute, second, DateTimeKind.Utc).AddTicks(ticks);
        var offset = new TimeSpan(zone.Hours, zone.Minutes, 0);
        return (zone.IsWest ? local + offset : local - offset).ToString(outputFormat, CultureInfo.InvariantCulture);
    }

    private static void ThrowIfOutOfRange(string text, string? outOfRange)
    {
        if (outOfRange is not null)
        {
            throw new FormatException($"parsing time \"{text}\": {outOfRange} out of range");
        }
    }

    private static bool TryReadNumber(ref string rest, int minDigits, int maxDigits, out int number)
    {
        var digits = rest.Take(maxDigits).TakeWhile(char.IsAsciiDigit).Count();
        number = digits < minDigits ? 0 : int.Parse(rest.AsSpan(0, digits), CultureInfo.InvariantCulture);
        rest = digits < minDigits ? rest : rest[digits..];
        return digits >= minDigits;
    }

    private static bool TryReadFraction(ref string rest, int digits, out long ticks)
    {
        var all = rest.AsSpan(1, digits);
        ticks = 0;
        if (all.ContainsAnyExceptInRange('0', '9'))
        {
            return false;
        }
        ticks = long.Parse(all[..Math.Min(digits, 7)].ToString().PadRight(7, '0'), CultureInfo.InvariantCulture);
        rest = rest[(digits + 1)..];
        return true;
    }

    private static bool TryReadZone(ref string rest, out (int Hours, int Minutes, bool IsWest) zone)
    {
        zone = default;
        if (TrySkip(ref rest, "Z"))
        {
            return true;
        }
        if (rest is not ['+' or '-', ..])
        {
            return false;
        }
        var after = rest[1..];
        if (!TryReadNumber(ref after, 2, 2, out var hours) || !TrySkip(ref after, ":") || !TryReadNumber(ref after, 2, 2, out var minutes))
        {
            return false;
        }
        (zone, rest) = ((hours, minutes, rest[0] == '-'), after);
        return true;
    }

    private static bool TrySkip(ref string rest, string literal)
    {
        var matches = rest.StartsWith(literal, StringComparison.Ordinal);
        rest = matches ? rest[literal.Length..] : rest;
        return matches;
    }
}
