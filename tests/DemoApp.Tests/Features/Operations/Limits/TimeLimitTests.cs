using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Model;
using Xunit;
using static DemoApp.Tests.Features.Operations.Worlds;

namespace DemoApp.Tests.Features.Operations.Limits;

public sealed class TimeLimitTests
{
    [Theory]
    [InlineData("PT2M", 120)]
    [InlineData("90", 90)]
    [InlineData("1.5", 1.5)]
    [InlineData("PT1H", 3600)]
    public void Of_SecondsOrADuration_IsTaken(string text, double seconds) =>
        Assert.Equal(TimeSpan.FromSeconds(seconds), new BreakRequest(["a"], null, text, "repair").Limit?.After);

    [Theory]
    [InlineData("0", "repair")]
    [InlineData("-5", "repair")]
    [InlineData("PT2H", "repair")]
    [InlineData("1e300", "repair")]
    [InlineData("9999999999999999999999", "repair")]
    [InlineData("P9999999999D", "repair")]
    [InlineData("soon", "repair")]
    [InlineData("", "repair")]
    [InlineData("NaN", "repair")]
    [InlineData("60", "reset")]
    [InlineData("60", null)]
    [InlineData(null, "repair")]
    public void Of_AnythingElse_IsMalformed(string? limit, string? then) =>
        Assert.Equal(
            400, Assert.Throws<OperationRefusedException>(() => new BreakRequest(["a"], null, limit, then)).Refusal.Status);

    [Fact]
    public void Break_ThatWouldFederateToNoHealthyCluster_IsRefusedAndOneThatRepairs_IsNot()
    {
        var world = Of(Cluster("a"), Cluster("b"));
        Assert.Equal(422, Draft(["a", "b"], "federate", world).Refusal?.Status);
        Assert.Null(Draft(["a"], "federate", world).Refusal);
        Assert.Null(Draft(["a", "b"], "repair", world, "b").Refusal);
        Assert.Equal(TimeSpan.FromMinutes(2), Draft(["a"], "federate", world).TimeLimit?.After);
        Assert.Contains("fails over automatically", Draft(["a"], "federate", world).WillHappen[^1], StringComparison.Ordinal);
    }

    [Fact]
    public void Break_OfAPageThatHasNoFederatedService_CannotFederateByItself()
    {
        var world = Of(Cluster("a"), Cluster("b")) with { Routes = [new("a", "testdb", ["testdb"]), new("b", "testdb", ["testdb"])] };
        Assert.Equal(422, Draft(["a"], "federate", world).Refusal?.Status);
    }

    [Fact]
    public void Break_OfShopsWithoutAFederatedService_FailsOverByTheRouteGroup()
    {
        var world = Of(Cluster("a"), Cluster("b"), Cluster("c"));
        world = world with { Routes = [.. world.Names.Select(name => new SiteRoute(name, "testdb", ["testdb", "group"]))] };

        var draft = Draft(["a", "b"], "federate", world);

        Assert.Null(draft.Refusal);
        Assert.Contains("switches to the route group", draft.WillHappen[^1], StringComparison.Ordinal);
        Assert.Equal([new RouteRequest("group", "a"), new RouteRequest("group", "b")], FederateKind.PreferredFailovers(["a", "b"], world));
    }

    private static OperationDraft Draft(string[] clusters, string then, ObservedState world, string? confirm = null) =>
        new BreakKind().Draft(new BreakRequest(clusters, Confirm: confirm, TimeLimit: "PT2M", Then: then), world);
}
