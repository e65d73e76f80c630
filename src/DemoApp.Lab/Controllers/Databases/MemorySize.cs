using System.Globalization;
using System.Text.RegularExpressions;

namespace DemoApp.Lab.Controllers.Databases;

/// <summary>Parses and formats memory sizes as Redis Enterprise writes them: 100MB, 0.5GB. It also reads 512Mi and 1G, in the same units.</summary>
internal static partial class MemorySize
{
    public const long Min = 1 << 20;
    public const long Max = 1 << 30;

    /// <summary>Describes the valid values in error messages.</summary>
    public const string Allowed = "a size from 1MB to 1GB, such as 256MB";

    private static readonly string[] Units = ["KB", "MB", "GB"];

    /// <returns>The number of bytes, or null if the text is not a size or is out of range.</returns>
    public static long? Parse(string text) => IsTooLarge(text) ? null : ParseUpToMax(text);

    /// <summary>Like <see cref="Parse"/>, but a larger size gives <see cref="Max"/>: the lab's databases share one laptop's memory.</summary>
    public static long? ParseUpToMax(string text) => ToBytes(text) is >= Min and var bytes ? (long)Math.Min(bytes, Max) : null;

    public static bool IsTooLarge(string text) => ToBytes(text) > Max;

    /// <summary>Uses the largest unit that fits, with at most two decimals.</summary>
    public static string Format(long bytes)
    {
        var unit = bytes >= 1 << 30 ? 2 : bytes >= 1 << 20 ? 1 : 0;
        return string.Create(CultureInfo.InvariantCulture, $"{(decimal)bytes / (1L << (10 * (unit + 1))):0.##}{Units[unit]}");
    }

    private static double? ToBytes(string text)
    {
        var size = Size().Match(text.ToUpperInvariant());
        if (!size.Success || !double.TryParse(size.Groups[1].ValueSpan, CultureInfo.InvariantCulture, out var number))
        {
            return null;
        }
        return number * Math.Pow(1024, Array.IndexOf(Units, $"{size.Groups[2]}B") + 1);
    }

    [GeneratedRegex("^([0-9.]+) ?([KMG])I?B?$")]
    private static partial Regex Size();
}
