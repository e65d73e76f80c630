using DemoApp.Redis;
using Microsoft.Extensions.Logging.Abstractions;
using Xunit;

namespace DemoApp.Tests.Redis.Probing;

/// <summary>What may be done to a cluster depends on whether its database answers: that is waited for, not guessed.</summary>
public sealed class FirstLookTests
{
    [Fact]
    public void Looked_EndsWithTheLastSitesOwnDatabase_HoweverItIs()
    {
        var options = new TestdbOptions { Sites = [new("site-a", "a:6379", "f:6379", null), new("site-b", "b:6379", null, null)] };
        var monitor = new TestdbMonitor(options, TimeProvider.System, NullLogger<TestdbMonitor>.Instance);

        monitor.Observe(new("site-a", TestdbRoute.Own, "a:6379"), new(TestdbStatus.Serving, TimeSpan.Zero, null));
        monitor.Observe(new("site-a", TestdbRoute.Federated, "f:6379"), new(TestdbStatus.Serving, TimeSpan.Zero, null));
        Assert.False(monitor.Looked.IsCompleted);

        monitor.Observe(new("site-b", TestdbRoute.Own, "b:6379"), new(TestdbStatus.Refused, null, "Connection refused"));
        Assert.True(monitor.Looked.IsCompleted);
    }
}
