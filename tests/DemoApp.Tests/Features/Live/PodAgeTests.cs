using DemoApp.Features.Live;
using Xunit;

namespace DemoApp.Tests.Features.Live;

public sealed class PodAgeTests
{
    /// <summary>The right column is what kubectl 1.32 prints for it.</summary>
    [Theory]
    [InlineData("-00:00:05", "0s")]
    [InlineData("00:01:59", "119s")]
    [InlineData("00:02:00", "2m")]
    [InlineData("00:09:59", "9m59s")]
    [InlineData("02:59:59", "179m")]
    [InlineData("03:00:00", "3h")]
    [InlineData("07:12:30", "7h12m")]
    [InlineData("1.23:59:59", "47h")]
    [InlineData("7.05:00:00", "7d5h")]
    [InlineData("400.00:00:00", "400d")]
    [InlineData("800.00:00:00", "2y70d")]
    [InlineData("4000.00:00:00", "10y")]
    public void Of_Age_IsAsKubectlPrintsIt(string age, string printed) => Assert.Equal(printed, PodAge.Of(TimeSpan.Parse(age, null)));
}
