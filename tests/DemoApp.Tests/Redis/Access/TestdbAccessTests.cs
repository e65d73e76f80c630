using System.Net;
using DemoApp.Redis.Connections;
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

    [Fact]
    public void Redb_BesideSettings_ChangesNothingThatTheySay()
    {
        var access = new TestdbAccess("testdb.example:443,password=own", AccessFiles.None, "testdb");
        access.SetRedbInfo(new(12345, "theirs", UsesTls: false));
        Assert.Equal((new DnsEndPoint("testdb.example", 443), "own"), (access.Read().EndPoints[0], access.Read().Password));
    }
}
