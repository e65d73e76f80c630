using System.Globalization;

namespace DemoApp.Lab.Controllers.Databases;

/// <summary>Parses and formats memory sizes as Redis Enterprise writes them: 100MB, 0.5GB.</summary>
internal static class MemorySize
{
    public const long Min = 1 << 20;
    public const long Max = 1 << 30;

    /// <summary>Describes the valid values in error messages.</summary>
    public const string Allowed = "a size from 1MB to 1GB, such as 256MB";

    private static readonly string[] Units = ["KB", "MB", "GB"];

    /// <returns>The number of bytes, or null if the text is not a size or is out of range.</returns>
    public static long? Parse(string text)
    {
        var unit = Array.FindIndex(Units, unit => text.EndsWith(unit, StringComparison.OrdinalIgnoreCase));
        if (unit < 0 || !decimal.TryParse(text[..^2], NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number) ||
            number > Max >> 10)
        {
            return null;
        }

        return (long)(number * (1L << (10 * (unit + 1)))) is >= Min and <= Max and var bytes ? bytes : null;
    }

    /// <summary>Uses the largest unit that fits, with at most two decimals.</summary>
    public static string Format(long bytes)
    {
        var unit = bytes >= 1 << 30 ? 2 : bytes >= 1 << 20 ? 1 : 0;
        return string.Create(CultureInfo.InvariantCulture, $"{(decimal)bytes / (1L << (10 * (unit + 1))):0.##}{Units[unit]}");
    }
}
