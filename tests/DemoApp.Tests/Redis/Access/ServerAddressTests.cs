using DemoApp.Redis.Connections;
using StackExchange.Redis;
using Xunit;

namespace DemoApp.Tests.Redis.Access;

public sealed class ServerAddressTests
{
    [Theory]
    [InlineData("db.example:7000", 7000)]
    [InlineData("redis://db.example", 6379)]
    [InlineData("db.example", null)]
    [InlineData("db.example:0", null)]
    [InlineData("db.example:65536", null)]
    [InlineData("not an address", null)]
    [InlineData("redis://not an address", null)]
    public void Port_IsFound_IfItIsGivenOrImplied(string address, int? port) =>
        Assert.Equal(port, new RedisAddress(address).FindHostAndPort()?.Port);

    [Theory]
    [InlineData("db.example:7000", "other.example", null, "other.example:7000", "db.example")]
    [InlineData("db.example:7000", "10.1.2.3", 7001, "10.1.2.3:7001", "db.example")]
    [InlineData("db.example:7000,sslHost=tls.example", "other.example", 7001, "other.example:7001", "tls.example")]
    public void Redirect_ChangesTheEndpoint_AndKeepsTheNameForTls(string address, string host, int? port, string endpoint, string tlsName)
    {
        var access = new TestdbAccess(address, AccessFiles.None);
        access.Redirect(host, port);

        var settings = access.Read();

        Assert.Equal(endpoint, EndPointCollection.ToString(settings.EndPoints[0]));
        Assert.Equal(tlsName, settings.SslHost);
    }

    [Theory]
    [InlineData("a1", "a1", true)]
    [InlineData("a1", "b2", false)]
    [InlineData("000", "000", false)]
    [InlineData(null, null, false)]
    public void Servers_WithOneRealId_AreTheSame(string? firstId, string? secondId, bool isSame)
    {
        var first = new TestdbAccess("a.example:7000", AccessFiles.None) { ServerId = firstId };
        var second = new TestdbAccess("b.example:7000", AccessFiles.None) { ServerId = secondId };

        Assert.Equal(isSame, first.IsSameServer(second));
    }

    [Theory]
    [InlineData("a.example:7000,sslHost=a", true)]
    [InlineData("a.example:7000,sslHost=b", false)]
    [InlineData("a.example:7001,sslHost=a", false)]
    public void Servers_WithOneEndpointAndTlsName_AreTheSameOnceBothAreRead(string address, bool isSame)
    {
        var first = new TestdbAccess("a.example:7000,sslHost=a", AccessFiles.None);
        var second = new TestdbAccess(address, AccessFiles.None);

        first.Read();
        Assert.False(first.IsSameServer(second));
        second.Read();
        Assert.Equal(isSame, first.IsSameServer(second));
    }
}
