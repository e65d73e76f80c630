using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace DemoApp.Tests.Hosting;

public sealed class CadenceTests
{
    [Theory]
    [InlineData(2000, 0, 2000)]
    [InlineData(2000, 300, 1700)]
    [InlineData(2000, 1995, 2005)]
    [InlineData(10_000, 4300, 5700)]
    [InlineData(250, 300, 250)]
    public void Pause_OfASlowCheck_EndsAtTheNextMultipleOfItsInterval(int interval, int now, int expected)
    {
        var time = new FakeTimeProvider(DateTimeOffset.MinValue.AddMilliseconds(now));
        Assert.Equal(TimeSpan.FromMilliseconds(expected), time.UntilNext(TimeSpan.FromMilliseconds(interval)));
    }
}
