using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Resources;
using Xunit;

namespace DemoApp.Tests.Kubernetes;

public sealed class DatabaseSnapshotTests
{
    [Fact]
    public void Databases_OfARec_SayWhetherTheyKeepTheirDataAndReplicate()
    {
        var databases = Tables.Create<DatabaseResource>(
            """{"metadata":{"name":"orders"},"spec":{}}""",
            """{"metadata":{"name":"sessions"},"spec":{"persistence":"disabled"}}""",
            """{"metadata":{"name":"testdb"},"spec":{"persistence":"aofEverySecond","activeActive":{"name":"testdb"}}}""",
            """{"metadata":{"name":"elsewhere"},"spec":{"redisEnterpriseCluster":{"name":"another"}}}""");

        Assert.Equal(
            [("orders", false, false, "disabled"), ("sessions", false, false, "disabled"), ("testdb", true, true, "aofEverySecond")],
            DatabaseSnapshot.ReadAll("a", databases, Tables.Create<DatabaseResource>()).Select(Summarize));
    }

    [Fact]
    public void Database_OfAReaadbAlone_HasItsGlobalConfiguration()
    {
        var activeActive = Tables.Create<DatabaseResource>("""{"metadata":{"name":"testdb"},"spec":{"globalConfigurations":{"persistence":"aofAlways"}}}""");
        var databases = DatabaseSnapshot.ReadAll("a", Tables.Create<DatabaseResource>(), activeActive);
        Assert.Equal([("testdb", true, true, "aofAlways")], databases.Select(Summarize));
    }

    [Theory]
    [InlineData("""{"replicationStatus":"up"}""", true)]
    [InlineData("""{"replicationStatus":"down"}""", false)]
    [InlineData("{}", false)]
    public void Database_OfAReaadb_ReplicatesOnlyIfItsStatusSaysUp(string status, bool isReplicating)
    {
        var reaadb = Tables.Create<DatabaseResource>($$$"""{"metadata":{"name":"shopdb"},"status":{{{status}}},"spec":{"globalConfigurations":{"replication":true} } }""");
        var database = Assert.Single(DatabaseSnapshot.ReadAll("a", Tables.Create<DatabaseResource>(), reaadb));

        Assert.Equal((isReplicating, true), (database.IsReplicating, database.HasReplica));
    }

    private static (string, bool, bool, string) Summarize(DatabaseSnapshot database)
    {
        Assert.Equal((false, false), (database.HasReplica, database.IsReplicating));
        return (database.Name, database.IsPersistent, database.IsActiveActive, database.Persistence);
    }
}
