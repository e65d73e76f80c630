using System.Globalization;

namespace DemoApp.Platform;

internal static class LatencyText
{
    /// <summary>Returns "0.4 ms", "12 ms" or "5.1 s".</summary>
    public static string Format(double milliseconds) => milliseconds switch
    {
        < 10 => Math.Max(0.1, milliseconds).ToString("0.0 ms", CultureInfo.InvariantCulture),
        < 999.5 => milliseconds.ToString("0 ms", CultureInfo.InvariantCulture),
        _ => (milliseconds / 1000).ToString("0.# s", CultureInfo.InvariantCulture),
    };
}
