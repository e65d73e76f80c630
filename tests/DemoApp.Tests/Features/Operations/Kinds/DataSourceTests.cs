using System.Collections.Immutable;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;
using DemoApp.Redis;
using Xunit;
using static DemoApp.Tests.Features.Operations.Worlds;

namespace DemoApp.Tests.Features.Operations.Kinds;

/// <summary>Where a recovered database takes its data from, and what is said of it before.</summary>
public sealed class DataSourceTests
{
    private static readonly string[] Sites = ["a", "b"];
    private static readonly DatabaseSnapshot Shared = new("testdb", IsPersistent: true, IsActiveActive: true) { IsReplicating = true };
    private static readonly DatabaseSnapshot Alone = new("testdb", IsPersistent: true, IsActiveActive: false);

    [Fact]
    public void Repair_WhileAnotherSiteServes_TakesTheDataFromThereAndNothingFromDisk()
    {
        var draft = Repair(World(Shared, "a"));

        Assert.Contains("a-0 -- rladmin recover db testdb only_configuration; ", draft.Steps[0].Command, StringComparison.Ordinal);
        Assert.Contains("testdb in a starts empty and resyncs from b.", draft.WillHappen);
        Assert.Contains("Writes from just before the outage that were not replicated yet are lost.", draft.WillHappen);
    }

    [Fact]
    public void Repair_OfADatabaseWithWritesThatNobodyElseHas_BringsThemBackFromDisk()
    {
        var draft = Repair(World(Shared, "a") with { Unsent = ["a"] });

        Assert.EndsWith("rladmin recover all", draft.Steps[0].Command, StringComparison.Ordinal);
        Assert.Contains("keeps the writes that it had not replicated", draft.WillHappen[1], StringComparison.Ordinal);
    }

    [Fact]
    public void Repair_UnlessReplicationWasSeenUpBeforeTheOutage_RestoresFromDisk()
    {
        var world = World(Shared, "a") with { Diagnoses = [] };

        Assert.DoesNotContain("only_configuration", Repair(world).Steps[0].Command, StringComparison.Ordinal);
        Assert.Contains("a resync could lose writes", Repair(world).WillHappen[1], StringComparison.Ordinal);
        // Without persistence, the peer has the only copy.
        Assert.Single(DataSource.Of(world.Clusters[0] with { Databases = [Shared with { IsPersistent = false }] }, world));
    }

    [Fact]
    public void Repair_WhereTheOtherClusterHasAnotherActiveActiveDatabase_DoesNotResyncFromIt()
    {
        var world = World(Shared, "a");
        var other = world.Clusters[1] with { Database = "orders", Databases = [Shared with { Name = "orders" }] };

        Assert.Empty(DataSource.Of(world.Clusters[0], world with { Clusters = [world.Clusters[0], other] }));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Repair_OfADatabaseThatNobodyElseHas_ReadsItsDisk(bool isActiveActive)
    {
        // Without the resources nothing says that the other cluster's testdb is the same.
        var world = isActiveActive ? World(Shared, "a", "b") : World(Alone, "a");

        Assert.EndsWith("rladmin recover all", Repair(world).Steps[0].Command, StringComparison.Ordinal);
        Assert.Contains("restored from disk", Repair(world).WillHappen[0], StringComparison.Ordinal);
    }

    [Fact]
    public void Reset_WithEverySiteDown_RecoversOneFromDiskAndLetsTheOthersWaitForIt()
    {
        var world = World(Shared, "a", "b");

        Assert.Null(DataSource.WaitsFor(world.Clusters[0], world));
        Assert.Equal("a", DataSource.WaitsFor(world.Clusters[1], world));
        // The one that served last has what the first one never got.
        Assert.Equal("b", DataSource.WaitsFor(world.Clusters[0], world with { Unsent = ["b"] }));
        Assert.Null(DataSource.WaitsFor(world.Clusters[1], world with { Unsent = ["b"] }));
        Assert.Null(DataSource.WaitsFor(world.Clusters[1], World(Shared, "b")));
        Assert.Null(DataSource.WaitsFor(world.Clusters[1], World(Alone, "a", "b")));
        var ready =
            new ResetKind().Draft(new ResetRequest(), world).Steps.Single(step => step.Name == "b: wait for a cluster to resync from").Check!;
        Assert.Equal((false, "a"), (ready(world, false).Over, ready(world, false).BlockedBy));
    }

    [Fact]
    public void Plans_OfADatabaseWithoutPersistence_WarnThatItIsLost()
    {
        var alone = World(Alone with { IsPersistent = false });
        Assert.Contains("Warning: testdb in a has no persistence. All its data is lost.", Break(alone));

        Assert.Contains("Warning: testdb in a has no persistence and comes back empty.", Repair(World(Alone with { IsPersistent = false }, "a")).WillHappen);
        // Another site has it all.
        Assert.DoesNotContain(Break(World(Shared with { IsPersistent = false }) with { IsLab = true }), line =>
            line.StartsWith("Warning", StringComparison.Ordinal));
    }

    [Fact]
    public void Break_OfAClusterThatHoldsOtherDatabases_SaysThatTheyStopToo()
    {
        var world = World(Shared);
        var shared = world with { Clusters = [world.Clusters[0] with { Databases = [new("orders", true, false), new("sessions", false, false), Shared] }, world.Clusters[1]] };

        Assert.Contains("Warning: a also hosts orders and sessions, which stop too.", Break(shared));
        Assert.Contains("Warning: sessions has no persistence and will come back empty.", Break(shared));
    }

    private static ImmutableArray<string> Break(ObservedState world) => new BreakKind().Draft(new BreakRequest(["a"]), world).WillHappen;

    private static OperationDraft Repair(ObservedState world) => new RepairKind().Draft(new RepairRequest(Cluster: "a"), world);

    private static ObservedState World(DatabaseSnapshot database, params string[] down) =>
        Of(Cluster("a") with { Databases = [database] }, Cluster("b") with { Databases = [database] }) with
        {
            Testdb = [.. Sites.Select(name => Health(name, down.Contains(name) ? TestdbStatus.Silent : TestdbStatus.Serving))],
        };
}
