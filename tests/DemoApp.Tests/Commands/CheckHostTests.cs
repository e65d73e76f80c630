using DemoApp.Commands;
using DemoApp.Platform.Targets;
using Xunit;

namespace DemoApp.Tests.Commands;

public sealed class CheckHostTests
{
    [Fact]
    public void Timeout_AdvisesKubectl_OnlyIfTheTargetIsKnownToHaveClusters()
    {
        Target?[] targets = [null, new(TargetKind.Redis, []), new(TargetKind.Clusters, [])];

        var advice = targets.Select(CheckHost.AdviseAfterTimeout);

        Assert.Equal([false, false, true], advice.Select(text => text.Contains("kubectl", StringComparison.Ordinal)));
    }
}
