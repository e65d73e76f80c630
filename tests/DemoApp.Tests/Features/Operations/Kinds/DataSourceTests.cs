using System.Collections.Immutable;
using DemoApp.Features.Operations;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Kubernetes;
using DemoApp.Redis;
using Xunit;
using static DemoApp.Tests.Features.Operations.Worlds;

namespace DemoApp.Tests.Features.Operations.Kinds;

/// <summary>Where a recovered database takes its data from, and what is said of it before.</summary>
public sealed class DataSourceTests
{
    private static readonly string[] Sites = ["a", "b"];
    private static readonly DatabaseSnapshot Shared = new("testdb", IsPersistent: true, IsActiveActive: true);
    private static readonly DatabaseSnapshot Alone = new("testdb", IsPersistent: true, IsActiveActive: false);

    [Fact]
    public void Repair_WhileAnotherSiteServes_TakesTheDataFromThereAndNothingFromDisk()
    {
        var draft = Repair(World(Shared, "a"));

        Assert.Contains("a-0 -- rladmin recover db testdb only_configuration; ", draft.Steps[0].Command, StringComparison.Ordinal);
        Assert.Contains("testdb of a is recovered empty, and then gets all its data from b.", draft.WillHappen);
        Assert.Contains("Writes that a accepted just before the break and had not sent yet are lost.", draft.WillHappen);
    }

    [Fact]
    public void Repair_OfADatabaseWithWritesThatNobodyElseHas_BringsThemBackFromDisk()
    {
        var draft = Repair(World(Shared, "a") with { Unsent = ["a"] });

        Assert.EndsWith("rladmin recover all", draft.Steps[0].Command, StringComparison.Ordinal);
        Assert.Contains("Writes that only a has come back", draft.WillHappen[1], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Repair_OfADatabaseThatNobodyElseHas_ReadsItsDisk(bool isActiveActive)
    {
        // Without the resources nothing says that the other cluster's testdb is the same.
        var world = isActiveActive ? World(Shared, "a", "b") : World(Alone, "a");

        Assert.EndsWith("rladmin recover all", Repair(world).Steps[0].Command, StringComparison.Ordinal);
        Assert.Contains("read from disk", Repair(world).WillHappen[0], StringComparison.Ordinal);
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
        var ready = new ResetKind().Draft(new("reset"), world).Steps.Single(step => step.Name == "b: all pods are ready").Look!;
        Assert.Equal((false, "waiting for testdb of a, which has the data"), (ready(world, false).Over, ready(world, false).Detail));
    }

    [Fact]
    public void Plans_OfADatabaseWithoutPersistence_WarnThatItIsLost()
    {
        var alone = World(Alone with { IsPersistent = false });
        Assert.Contains("Warning: testdb of a has no persistence. All it holds is lost.", Break(alone));

        Assert.Contains("Warning: testdb of a has no persistence. It comes back empty.", Repair(World(Alone with { IsPersistent = false }, "a")).WillHappen);
        // Another site has it all.
        Assert.DoesNotContain(Break(World(Shared with { IsPersistent = false })), line => line.StartsWith("Warning", StringComparison.Ordinal));
    }

    [Fact]
    public void Break_OfAClusterThatHoldsOtherDatabases_SaysThatTheyStopToo()
    {
        var world = World(Shared);
        var shared = world with { Clusters = [world.Clusters[0] with { Databases = [new("orders", true, false), new("sessions", false, false), Shared] }, world.Clusters[1]] };

        Assert.Contains("Warning: the same Redis Enterprise cluster holds orders and sessions. They stop too.", Break(shared));
        Assert.Contains("Warning: sessions has no persistence, and comes back empty.", Break(shared));
    }

    private static ImmutableArray<string> Break(ObservedState world) => new BreakKind().Draft(new("break", ["a"]), world).WillHappen;

    private static OperationDraft Repair(ObservedState world) => new RepairKind().Draft(new("repair", Cluster: "a"), world);

    private static ObservedState World(DatabaseSnapshot database, params string[] down) =>
        Of(Cluster("a") with { Databases = [database] }, Cluster("b") with { Databases = [database] }) with
        {
            Testdb = [.. Sites.Select(name => Health(name, down.Contains(name) ? TestdbStatus.Silent : TestdbStatus.Serving))],
        };
}
