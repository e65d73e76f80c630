using System.Globalization;

namespace DemoApp.Platform;

internal static class ClockText
{
    /// <summary>Returns whole seconds as "0:07", "125:00" or "−0:15".</summary>
    public static string Format(double seconds)
    {
        var whole = (long)seconds;
        var (minutes, rest) = Math.DivRem(Math.Abs(whole), 60);
        return string.Create(CultureInfo.InvariantCulture, $"{(whole < 0 ? "−" : "")}{minutes}:{rest:00}");
    }
}
