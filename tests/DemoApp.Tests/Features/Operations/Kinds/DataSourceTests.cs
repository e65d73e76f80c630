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

    private static OperationDraft Repair(ObservedState world) => new RepairKind().Draft(new RepairRequest(Cluster: "a"), world);

    private static ObservedState World(DatabaseSnapshot database, params string[] down) =>
        Of(Cluster("a") with { Databases = [database] }, Cluster("b") with { Databases = [database] }) with
        {
            Testdb = [.. Sites.Select(name => Health(name, down.Contains(name) ? TestdbStatus.Silent : TestdbStatus.Serving))],
        };
}
