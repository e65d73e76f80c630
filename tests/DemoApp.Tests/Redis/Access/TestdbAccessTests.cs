using System.Net;
using DemoApp.Redis;
using DemoApp.Redis.Connections;
using StackExchange.Redis;
using Xunit;

namespace DemoApp.Tests.Redis.Access;

public sealed class TestdbAccessTests
{
    [Fact]
    public void Redb_Asked_GivesWhatTheSettingsLeaveOut()
    {
        var access = new TestdbAccess("testdb.redis.svc", AccessFiles.None, "testdb");
        access.SetError("not allowed: get secrets/redb-testdb");
        Assert.Contains("not allowed: get secrets/redb-testdb", Assert.Throws<AccessException>(() => access.Read()).Message, StringComparison.Ordinal);

        access.SetRedbInfo(new(12345, "first", UsesTls: true));
        var settings = access.Read();
        Assert.Equal((new DnsEndPoint("testdb.redis.svc", 12345), "first", true), (settings.EndPoints[0], settings.Password, settings.Ssl));
        access.SetRedbInfo(new(12345, "first", UsesTls: true));
        Assert.True(access.IsUnchanged(settings));

        // A later failure of Kubernetes changes nothing; a new password does.
        access.SetError("the API server did not answer");
        Assert.True(access.IsUnchanged(settings));
        access.SetRedbInfo(new(12345, "second", UsesTls: true));
        Assert.False(access.IsUnchanged(settings));
    }

    [Theory]
    [InlineData("10.1.2.3", "10.1.2.3:12345")]
    [InlineData("[fd00::1]", "[fd00::1]:12345")]
    [InlineData("redis://10.1.2.3", "10.1.2.3:12345")]
    public void Redb_WithAnIpAddress_SuppliesThePort(string address, string endpoint)
    {
        var access = new TestdbAccess(address, AccessFiles.None, "testdb");
        access.SetRedbInfo(new(12345, null, UsesTls: false));
        Assert.Equal(IPEndPoint.Parse(endpoint), access.Read().EndPoints[0]);
    }

    [Fact]
    public void Redb_SuppliesThePasswordOfTheFederatedServiceToo()
    {
        var site = new SiteConfig("a", "shop.redis.svc", "testdb-federated.redis.svc:11069", null, Redb: "shop");
        site.SetRedbInfo(new(12345, "shared", UsesTls: false));
        var settings = Assert.Single(site.TargetsOf(TestdbRoute.Federated, [site])).Access.Read();
        Assert.Equal((new DnsEndPoint("testdb-federated.redis.svc", 11069), "shared"), (settings.EndPoints[0], settings.Password));
    }

    [Fact]
    public void Redb_ThatCannotBeRead_IsTheErrorOfTheFederatedServiceToo()
    {
        var site = new SiteConfig("a", "shop.redis.svc", null, null, Redb: "shop");
        site.SetFederatedAddress("testdb-federated.redis.svc", 11069);
        site.SetRedbError("not allowed");

        var error = Assert.Throws<AccessException>(Assert.Single(site.TargetsOf(TestdbRoute.Federated, [site])).Access.Read);

        Assert.Equal("cannot read the port and password of database shop: not allowed", error.Message);
    }

    [Theory]
    [InlineData("redis://h", "h:6379", null, null, false, null)]
    [InlineData("redis://default:pw@h:1", "h:1", "default", "pw", false, null)]
    [InlineData("redis://:pw@h:1/3", "h:1", null, "pw", false, 3)]
    [InlineData("redis://pw@h:1/", "h:1", null, "pw", false, null)]
    [InlineData("REDISS://a%40b:p%2Cw%25@h:1", "h:1", "a@b", "p,w%", true, null)]
    [InlineData("rediss://:p/w+#@,x==@[::1]:1,sslHost=h", "[::1]:1", null, "p/w+#@,x==", true, null)]
    [InlineData("redis://h:1,password=p@w", "h:1", null, "p@w", false, null)]
    public void Url_IsParsed_AndItsEndpointHasNoCredentials(
        string url, string endpoint, string? user, string? password, bool tls, int? database)
    {
        var access = new TestdbAccess(url, AccessFiles.None);
        var settings = access.Read();
        Assert.Equal(
            (endpoint, user, password, tls, database),
            (EndPointCollection.ToString(settings.EndPoints[0]), settings.User, settings.Password, settings.Ssl, settings.DefaultDatabase));
        Assert.StartsWith(access.Endpoint, endpoint, StringComparison.Ordinal);
    }

    [Fact]
    public void Redb_BesideSettings_ChangesNothingThatTheySay()
    {
        var access = new TestdbAccess("testdb.example:443,password=own", AccessFiles.None, "testdb");
        access.SetRedbInfo(new(12345, "theirs", UsesTls: false));
        Assert.Equal((new DnsEndPoint("testdb.example", 443), "own"), (access.Read().EndPoints[0], access.Read().Password));
    }
}
