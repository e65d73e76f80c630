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

    /// <summary>These limits of docs/limits.md are costly to reach.</summary>
    [Fact]
    public void Limits_OfConnections_AreTheDocumentedOnes()
    {
        var options = new KestrelServerOptions();

        ServerLimits.Apply(options, isBehindAProxy: false);

        Assert.Equal(20_000, options.Limits.MaxConcurrentConnections);
        Assert.Equal(12_000, options.Limits.MaxConcurrentUpgradedConnections);
        Assert.Equal(TimeSpan.FromSeconds(10), options.Limits.RequestHeadersTimeout);
        Assert.Equal(0.75, LoadSheddingMiddleware.Threshold);
    }
}
