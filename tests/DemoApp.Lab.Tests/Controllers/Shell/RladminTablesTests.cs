using DemoApp.Lab.Controllers.Databases;
using DemoApp.Lab.Controllers.Shell;
using Xunit;

namespace DemoApp.Lab.Tests.Controllers.Shell;

public sealed class RladminTablesTests
{
    private const string Endpoint = "redis-11069.demo-clustera.redis.svc.cluster.local:11069";

    private static readonly NodeView[] Nodes =
    [
        new(1, true, "10.244.0.12", "demo-clustera-0", 1, "7.22.0-28", true, false),
        new(2, false, "10.244.0.13", "demo-clustera-1", 0, "7.22.0-28", true, true),
        new(3, false, "-", "demo-clustera-2", 0, "-", false, false),
    ];

    [Fact]
    public void StatusDatabases_RecoveryReady_IsTheWorkshopsText() => Assert.Equal(
        """
        DATABASES:
        DB:ID    NAME     TYPE    STATUS             SHARDS   PLACEMENT   REPLICATION   PERSISTENCE   ENDPOINT
        db:2     testdb   redis   recovery (ready)   1        dense       enabled       aof           redis-11069.demo-clustera.redis.svc.cluster.local:11069

        """,
        Status(View(DatabasePhase.Awaiting), "databases"));

    [Fact]
    public void Status_Healthy_ShowsEverySection() => Assert.Equal(
        """
        CLUSTER NODES:
        NODE:ID   ROLE     ADDRESS       HOSTNAME          SHARDS   VERSION     STATUS
        node:1    master   10.244.0.12   demo-clustera-0   1        7.22.0-28   OK
        *node:2   slave    10.244.0.13   demo-clustera-1   0        7.22.0-28   OK
        node:3    slave    -             demo-clustera-2   0        -           DOWN

        DATABASES:
        DB:ID    NAME     TYPE    STATUS   SHARDS   PLACEMENT   REPLICATION   PERSISTENCE   ENDPOINT
        db:2     testdb   redis   active   1        dense       enabled       aof           redis-11069.demo-clustera.redis.svc.cluster.local:11069

        ENDPOINTS:
        DB:ID    NAME     ID             NODE     ROLE     SSL
        db:2     testdb   endpoint:2:1   node:1   single   No

        SHARDS:
        DB:ID    NAME     ID        NODE     ROLE     SLOTS     STATUS
        db:2     testdb   redis:1   node:1   master   0-16383   OK

        """,
        Status(View(DatabasePhase.Active)));

    [Fact]
    public void Memory_OfAServedDatabase_IsInItsShardAndItsInfo()
    {
        var view = View(DatabasePhase.Active);
        view = view with { Database = view.Database! with { Memory = 256 << 20, UsedMemory = 3 << 19 } };
        Assert.Equal(
            """
            SHARDS:
            DB:ID    NAME     ID        NODE     ROLE     SLOTS     USED_MEMORY   STATUS
            db:2     testdb   redis:1   node:1   master   0-16383   1.5MB         OK

            """,
            Status(view, "shards"));
        Assert.Equal(
            """
            db:2 [testdb]:
                memory_size: 256MB (268435456 bytes)
                used_memory: 1.5MB (1572864 bytes)
                eviction_policy: noeviction
                replication: enabled
                persistence: aof
                port: 11069

            """,
            RladminTables.Info(view));
    }

    [Fact]
    public void RecoverList_InRecovery_SaysWhetherItCanBeRecovered()
    {
        Assert.Equal(
            """
            DATABASES IN RECOVERY STATE:
            DB:ID    NAME     TYPE    SHARDS   REPLICATION   PERSISTENCE   STATUS
            db:2     testdb   redis   1        enabled       aof           ready

            """,
            RladminTables.RecoverList(View(DatabasePhase.Awaiting)));
        Assert.EndsWith("missing-files\n", RladminTables.RecoverList(View(DatabasePhase.Awaiting, files: false)), StringComparison.Ordinal);
        var damaged = View(DatabasePhase.Awaiting, problems: "damaged: log-0000000000000000");
        Assert.EndsWith("missing-files\n", RladminTables.RecoverList(damaged), StringComparison.Ordinal);
        Assert.Contains("recovery (missing-files)", Status(damaged, "databases"), StringComparison.Ordinal);
        Assert.EndsWith("missing-node\n", RladminTables.RecoverList(View(DatabasePhase.Awaiting, node: null)), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(nameof(DatabasePhase.Active))]
    [InlineData(nameof(DatabasePhase.Lost))]
    [InlineData(nameof(DatabasePhase.Interrupted))]
    public void RecoverList_NotInRecovery_HasNone(string phase) =>
        Assert.Equal("No recoverable databases found\n", RladminTables.RecoverList(View(Enum.Parse<DatabasePhase>(phase))));

    [Fact]
    public void RecoveryLine_EachStage_IsTheWorkshopsText()
    {
        Assert.Equal("  0% [ 0 recovered | 0 failed ] |    | Elapsed Time: 0:00:00[testdb (db:2) recovery] Initiated.", new RecoveryLine(0, 0, 0, default, "Initiated.").ToString());
        Assert.Equal(" 50% [ 0 recovered | 0 failed ] |####    | Elapsed Time: 0:00:00[testdb (db:2) recovery] Completed successfully", new RecoveryLine(50, 0, 0, default, "Completed successfully").ToString());
        Assert.Equal("100% [ 1 recovered | 0 failed ] |########| Elapsed Time: 0:00:02", new RecoveryLine(100, 1, 0, TimeSpan.FromSeconds(2), null).ToString());
    }

    [Fact]
    public void Status_IssuesOnly_LeavesOutWhatIsOk()
    {
        var healthy = Status(View(DatabasePhase.Active), "issues_only");
        Assert.Contains("demo-clustera-2", healthy, StringComparison.Ordinal);
        Assert.DoesNotMatch("demo-clustera-[01]|testdb", healthy);
        Assert.Contains("recovery (ready)", Status(View(DatabasePhase.Awaiting), "databases", "issues_only"), StringComparison.Ordinal);
    }

    [Fact]
    public void Status_IssuesOnly_KeepsTheNameOfTheDatabase() => Assert.Matches(
        "db:2 +orders ", Status(View(DatabasePhase.Awaiting) with { DatabaseName = "orders" }, "databases", "issues_only"));

    [Fact]
    public void Status_ExtraAll_AddsColumns() => Assert.Matches(
        @"(?s)HOSTNAME\s+MASTERS\s+SLAVES\s+SHARDS.*demo-clustera-0\s+1\s+0\s+1 .*REDIS_VERSION.*:11069\s+7\.4\n",
        Status(View(DatabasePhase.Active), "extra", "all"));

    [Theory]
    [InlineData("extra")]
    [InlineData("extra", "everything")]
    [InlineData("nodes", "shards")]
    public void Status_UnknownArguments_AreRefused(params string[] arguments) => Assert.Null(RladminStatus.Parse(arguments));

    private static string Status(ClusterView view, params string[] arguments) =>
        RladminTables.Status(view, RladminStatus.Parse(arguments)!);

    private static ClusterView View(DatabasePhase phase, bool files = true, int? node = 1, string? problems = null) =>
        new(Nodes, new DatabaseView(phase, files, true, Endpoint, node) { Problems = problems });
}
