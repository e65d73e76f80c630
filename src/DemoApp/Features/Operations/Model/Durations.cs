using System.Globalization;
using System.Xml;
using DemoApp.Platform.Settings;

namespace DemoApp.Features.Operations.Model;

/// <summary>Parses durations given in seconds, with units (30s, 5m) or in ISO 8601.</summary>
internal static class Durations
{
    /// <returns>Null if the text is not a duration or exceeds the maximum.</returns>
    public static TimeSpan? Read(string text, TimeSpan max)
    {
        // Compares the number before converting it, because a large one would overflow TimeSpan.
        if (double.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var seconds))
        {
            return seconds <= max.TotalSeconds ? TimeSpan.FromSeconds(seconds) : null;
        }

        try
        {
            var duration = DurationText.ParseUnits(text) ?? XmlConvert.ToTimeSpan(text);
            return duration <= max ? duration : null;
        }
        catch (Exception e) when (e is FormatException or OverflowException)
        {
            return null;
        }
    }
}
