using DemoApp.Redis.Connections;
using Xunit;

namespace DemoApp.Tests.Redis.Routes;

public sealed class ReplicationFactsTests
{
    [Fact]
    public void Peers_AreReadFromTheLabsSection() => Assert.Equal(
        new(Up: true, 12, TimeSpan.FromMilliseconds(300)),
        Assert.Single(ReplicationFacts.Parse("site:a\r\npeers:1\r\npeer0:site=b,link=up,backlog=12,lag_ms=300\r\n").Peers));
}
