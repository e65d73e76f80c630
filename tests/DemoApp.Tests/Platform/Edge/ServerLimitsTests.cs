using DemoApp.Platform.Edge;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Xunit;

namespace DemoApp.Tests.Platform.Edge;

public sealed class ServerLimitsTests
{
    /// <summary>Google's load balancers keep idle connections for 600 seconds. Whoever ends one first must not be this program.</summary>
    [Fact]
    public void IdleConnection_OfAProxy_IsKeptLongerThanTheProxyKeepsIt()
    {
        var options = new KestrelServerOptions();

        ServerLimits.Apply(options, isBehindAProxy: true);

        Assert.True(options.Limits.KeepAliveTimeout > TimeSpan.FromSeconds(600));
    }

    [Fact]
    public void Connections_OfKestrel_AreLimitedTo20000_And12000WebSockets()
    {
        var options = new KestrelServerOptions();

        ServerLimits.Apply(options, isBehindAProxy: false);

        Assert.Equal((20_000, 12_000), (options.Limits.MaxConcurrentConnections, options.Limits.MaxConcurrentUpgradedConnections));
    }
}
