using DemoApp.Lab.KubeApi.Schemas;
using Xunit;

namespace DemoApp.Lab.Tests.KubeApi.Schemas;

/// <summary>The answers are those of Go's time.Parse.</summary>
public sealed class GoTimeTests
{
    private const string Day = "2026-01-02T03:04:05";

    [Theory]
    [InlineData(Day + "Z", Day + "Z")]
    [InlineData(Day + ".1234567Z", Day + "Z")]
    [InlineData(Day + ",1Z", Day + "Z")]
    [InlineData(Day + ".123456+01:30", "2026-01-02T01:34:05Z")]
    [InlineData(Day + "-05:00", "2026-01-02T08:04:05Z")]
    [InlineData("2026-01-02T3:04:05Z", Day + "Z")]
    [InlineData("2024-02-29T03:04:05Z", "2024-02-29T03:04:05Z")]
    [InlineData("0000-02-29T03:04:05Z", "0000-02-29T03:04:05Z")]
    [InlineData("9999-12-31T23:00:00-05:00", "9999-12-31T23:00:00-05:00")]
    public void Seconds_ValidTime_IsStoredInUtcWithoutItsFraction(string text, string stored) =>
        Assert.Equal(stored, GoTime.Seconds.Normalize(text));

    [Theory]
    [InlineData(Day + ".123456Z", Day + ".123456Z")]
    [InlineData(Day + ",123456Z", Day + ".123456Z")]
    [InlineData(Day + ".123456+01:30", "2026-01-02T01:34:05.123456Z")]
    public void Microseconds_ValidTime_KeepsSixDigits(string text, string stored) =>
        Assert.Equal(stored, GoTime.Microseconds.Normalize(text));

    [Theory]
    [InlineData("yesterday", "yesterday", "2006")]
    [InlineData("", "", "2006")]
    [InlineData("2026", "", "-")]
    [InlineData("2026-1-02T03:04:05Z", "1-02T03:04:05Z", "01")]
    [InlineData("2026-01-02 03:04:05Z", " 03:04:05Z", "T")]
    [InlineData("2026-01-02t03:04:05z", "t03:04:05z", "T")]
    [InlineData(Day + ".Z", ".Z", "Z07:00")]
    [InlineData(Day + ".12345xZ", "xZ", "Z07:00")]
    [InlineData(Day + ".123456+0130", "+0130", "Z07:00")]
    [InlineData(Day, "", "Z07:00")]
    public void Seconds_NoTime_SaysWhereItEnds(string text, string rest, string element) =>
        Refuses(GoTime.Seconds, text, $"parsing time \"{text}\" as \"2006-01-02T15:04:05Z07:00\": cannot parse \"{rest}\" as \"{element}\"");

    [Theory]
    [InlineData(Day + "Z", "Z", ".000000")]
    [InlineData(Day + ".123Z", ".123Z", ".000000")]
    [InlineData(Day + ".12345xZ", ".12345xZ", ".000000")]
    [InlineData(Day + ".1234567Z", "7Z", "Z07:00")]
    public void Microseconds_AnotherNumberOfDigits_IsRefused(string text, string rest, string element) =>
        Refuses(GoTime.Microseconds, text, $"parsing time \"{text}\" as \"2006-01-02T15:04:05.000000Z07:00\": cannot parse \"{rest}\" as \"{element}\"");

    [Theory]
    [InlineData("2026-13-02T03:04:05Z", "month out of range")]
    [InlineData("2026-02-30T03:04:05Z", "day out of range")]
    [InlineData("2026-01-02T24:04:05Z", "hour out of range")]
    [InlineData("2026-01-02T03:60:05Z", "minute out of range")]
    [InlineData("2026-01-02T03:04:60Z", "second out of range")]
    [InlineData(Day + "+25:00", "time zone offset hour out of range")]
    [InlineData(Day + "Zx", "extra text: \"x\"")]
    public void Seconds_TimeThatIsNone_IsNamed(string text, string why) => Refuses(GoTime.Seconds, text, $"parsing time \"{text}\": {why}");

    private static void Refuses(GoTime time, string text, string why) =>
        Assert.Equal(why, Assert.Throws<FormatException>(() => time.Normalize(text)).Message);
}
