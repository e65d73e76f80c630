using System.Globalization;
using System.Xml;

namespace DemoApp.Features.Operations.Limits;

/// <summary>Durations as callers write them: seconds, or ISO 8601.</summary>
internal static class Durations
{
    /// <returns>Null: the text is no duration, or a longer one.</returns>
    public static TimeSpan? Read(string text, TimeSpan longest)
    {
        // Compared as a number first: one that is too large for a duration is too long as well.
        if (double.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var seconds))
        {
            return seconds <= longest.TotalSeconds ? TimeSpan.FromSeconds(seconds) : null;
        }
        try
        {
            return XmlConvert.ToTimeSpan(text) is var duration && duration <= longest ? duration : null;
        }
        catch (Exception e) when (e is FormatException or OverflowException)
        {
            return null;
        }
    }
}
