using DemoApp.Kubernetes;
using DemoApp.Tests.Running;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Xunit;

namespace DemoApp.Tests.Kubernetes;

[FullTier]
public sealed class ClusterWatcherTests(RunningApplication program) : IClassFixture<RunningApplication>
{
    [Fact]
    public async Task Snapshot_ThatIsListed_HasWhatWasListed()
    {
        var ct = TestContext.Current.CancellationToken;
        var config = program.Services.GetRequiredService<ClusterWatchers>().Home;
        using var watcher = new ClusterWatcher(config, new SlowClock(), NullLogger.Instance);
        var listed = new TaskCompletionSource<ClusterSnapshot>(TaskCreationOptions.RunContinuationsAsynchronously);
        watcher.Changed += snapshot =>
        {
            if (snapshot.IsListed)
            {
                listed.TrySetResult(snapshot);
            }
        };
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(ct);

        var running = watcher.RunAsync(stop.Token);
        var first = await listed.Task.WaitAsync(TimeSpan.FromSeconds(60), TimeProvider.System, ct);
        await stop.CancelAsync();
        await running;

        Assert.NotNull(first.Rec);
        Assert.NotEmpty(first.Pods);
        Assert.NotEmpty(first.Databases);
        Assert.NotNull(first.Route);
        Assert.NotNull(first.Federations);
    }

    /// <summary>The watcher reads the time while it builds a snapshot, so other lists arrive in the middle of that.</summary>
    private sealed class SlowClock : TimeProvider
    {
        public override DateTimeOffset GetUtcNow()
        {
            Thread.Sleep(50);
            return base.GetUtcNow();
        }
    }
}
