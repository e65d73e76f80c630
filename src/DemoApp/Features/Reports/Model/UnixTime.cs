namespace DemoApp.Features.Reports.Model;

internal static class UnixTime
{
    /// <summary>Returns the seconds since 1970, with milliseconds.</summary>
    public static double Seconds(DateTimeOffset at) => at.ToUnixTimeMilliseconds() / 1000d;
}
