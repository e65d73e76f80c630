using DemoApp.Lab.KubeApi.Store;
using DemoApp.Lab.KubeApi.Upkeep;
using Xunit;

namespace DemoApp.Lab.Tests.KubeApi.Upkeep;

public sealed class DiskErrorRetryTests
{
    [Fact]
    public async Task Work_WhileTheDiskIsFull_IsDoneOnceThereIsRoom()
    {
        var time = new TestClock();
        var (isFull, tries, done) = (true, 0, false);
        var work = DiskErrorRetry.RunAsync(Work, time, TestContext.Current.CancellationToken);
        time.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal((2, false), (tries, work.IsCompleted));
        isFull = false;
        time.Advance(TimeSpan.FromSeconds(1));
        await work;
        Assert.True(done);

        void Work()
        {
            tries++;
            done = isFull ? throw ApiError.DiskFull("/data") : true;
        }
    }

    [Fact]
    public async Task Work_RefusedForAnotherReason_IsNotRepeated() =>
        await Assert.ThrowsAsync<ApiError>(
            () => DiskErrorRetry.RunAsync(
                () => throw ApiError.BadRequest("no"), new TestClock(), TestContext.Current.CancellationToken));
}
