using DemoApp.Lab.Hosting;
using Xunit;

namespace DemoApp.Lab.Tests.Hosting;

public sealed class StartRetryTests
{
    [Theory]
    [InlineData(3, true, 4)]
    [InlineData(100, false, 10)]
    public async Task Step_WhoseHandshakeFails_IsRetried_ButNotForEver(int failures, bool succeeds, int expectedAttempts)
    {
        var (time, attempts) = (new TestClock(), 0);

        var start = StartRetry.RunAsync(
            () => ++attempts <= failures ? throw new HttpRequestException(HttpRequestError.HttpProtocolError) : Task.CompletedTask,
            time, TestContext.Current.CancellationToken);
        await Until.TrueAsync("the end of the retries", () =>
        {
            time.Advance(TimeSpan.FromSeconds(1));
            return start.IsCompleted;
        });

        Assert.Equal((succeeds, expectedAttempts), (start.IsCompletedSuccessfully, attempts));
    }
}
