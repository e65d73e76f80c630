using System.Collections.Immutable;
using DemoApp.Features.Operations;
using DemoApp.Kubernetes;
using DemoApp.Redis;
using Xunit;
using static DemoApp.Tests.Features.Operations.Worlds;

namespace DemoApp.Tests.Features.Operations.Kinds;

/// <summary>What each plan promises, where the clusters are not all well: only what is observed.</summary>
public sealed class PlanTests
{
    private static readonly OperationRequest BreakB = new("break", ["b"]);
    private static readonly ObservedState Well = Of(Node("a"), Node("b"));
    private static readonly ObservedState SilentA = Down("a");

    [Fact]
    public void Break_OfTheLastThatServes_SaysThatNoneIsLeft()
    {
        Assert.Contains("a keeps serving.", Plan(BreakB, Well));
        Assert.Contains("No cluster will be left. Everyone will see errors.", Plan(BreakB, SilentA));
        Assert.Contains("No cluster will be left. Everyone will see errors.", Plan(BreakB, Well with { Breaking = ["a"] }));
        Assert.Contains("No cluster will be left.", Draft(BreakB, SilentA).Refusal!.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public void Break_WithSeveralOthers_NamesThoseThatServe()
    {
        var three = Of(Node("a"), Node("b"), Node("c"));
        Assert.Contains("a and c keep serving.", Plan(BreakB, three));
        Assert.Contains("c keeps serving.", Plan(BreakB, three with { Testdb = [Health("b", TestdbStatus.Serving), Health("c", TestdbStatus.Serving)] }));
        var initializing = Of(Cluster("a", "Initializing"), Node("b"));
        Assert.Contains("Only a still answers, but is not healthy.", Plan(BreakB, initializing));
    }

    [Fact]
    public void Break_OfAClusterWhosePageGoesAnotherWay_PromisesNoErrorsThere()
    {
        var federated = Routed(Well, "b", "testdb-federated");
        Assert.Contains("The page of b uses testdb-federated, so another cluster keeps it up.", Plan(BreakB, federated));
        Assert.DoesNotContain("see 500", Text(Plan(BreakB, federated)), StringComparison.Ordinal);
        Assert.Contains("attendees see 500.", Text(Plan(BreakB, Routed(SilentA, "b", "testdb-federated"))), StringComparison.Ordinal);
        Assert.Contains("attendees of a see 500.", Text(Plan(new("break", ["a", "b"]), Routed(Of(Node("a"), Node("b"), Node("c")), "b", "group"))), StringComparison.Ordinal);
    }

    [Fact]
    public void KillPods_WhereOneIsDownAlready_CountsThoseThatAreReady()
    {
        Assert.Contains("2 ready pods remain, still a majority.", Text(Plan(Kill(1), Well)), StringComparison.Ordinal);
        var lame = Of(Node("a", ready: 2), Node("b"));
        Assert.Contains("1 ready pod remains, not a majority.", Text(Plan(Kill(1), lame)), StringComparison.Ordinal);
        Assert.Contains("lost for good", Text(Plan(Kill(2), lame)), StringComparison.Ordinal);
        Assert.Equal("a", Draft(Kill(1), lame with { Breaking = ["b"] }).Confirm);
        Assert.Contains("testdb of a is already down, and stays down.", Plan(Kill(1), SilentA));
    }

    [Fact]
    public void KillPods_GoneOnWithAfterTheLastReadyOnesWereKilled_HasTheSameSteps()
    {
        var begun = Draft(Kill(2), Of(Node("a", ready: 2), Node("b")));
        Assert.Equal(begun.Steps.Select(step => step.Name), Draft(Kill(2) with { Marks = begun.Marks }, Well).Steps.Select(step => step.Name));
    }

    [Fact]
    public void Repair_TakesFromOthersOnlyWhatTheyCanGive()
    {
        OperationRequest repair = new("repair", Cluster: "a");
        Assert.Contains("testdb of a is recovered empty, and then gets all its data from b.", Plan(repair, SilentA));
        Assert.Contains("No other cluster answers now: writes made there arrive once it does.", Plan(repair, Down("a", "b")));
        var federated = Routed(SilentA, "a", "testdb-federated");
        Assert.Contains("testdb of a answers again. Its page already works, through testdb-federated.", Plan(repair, federated));
    }

    [Theory]
    [InlineData("testdb", "testdb of a does not answer now: attendees there see errors until it does.")]
    [InlineData("testdb-federated", "Kubernetes connects them to a ready database in any cluster.")]
    public void Route_WhereTestdbIsDown_SaysWhatThePageWillMeet(string service, string sentence)
    {
        var away = Routed(SilentA, "a", "group");
        Assert.Contains(sentence, Plan(new("route", Cluster: "a", Service: service), away));
        Assert.Contains("errors", Text(Plan(new("route", Cluster: "a", Service: service), Routed(Down("a", "b"), "a", "group"))), StringComparison.Ordinal);
    }

    [Fact]
    public void Federate_AndBack_SayWhatIsThereAlready()
    {
        var federated = Of(Node("a") with { Federated = [] }, Node("b") with { Federated = [] });
        Assert.Contains("The Service testdb-federated already exists.", Plan(new("federate"), federated));
        Assert.Contains("testdb is not federated: there is nothing to remove.", Plan(new("unfederate"), Well));
        Assert.Contains("No database answers now: attendees see errors until one does.", Plan(new("federate", ["a"]), Down("a", "b")));
        Assert.Contains("testdb of a does not answer now", Text(Plan(new("unfederate", ["a"]), SilentA)), StringComparison.Ordinal);
    }

    [Fact]
    public void Reset_NamesWhatItBringsBack()
    {
        Assert.Contains("Every cluster is healthy and every page uses its own testdb: nothing changes there.", Plan(new("reset"), Well));
        var broken = Routed(SilentA, "b", "group");
        Assert.Equal(["Pages of b switch back to their own testdb.", "testdb of a is recovered. The data comes from b; writes that were not sent there yet are lost."], Plan(new("reset"), broken).Take(2));
    }

    private static OperationRequest Kill(int pods) => new("killPods", Cluster: "a", Pods: pods);

    private static OperationDraft Draft(OperationRequest request, ObservedState world) => OperationKinds.Of(request).Draft(request, world);

    private static ImmutableArray<string> Plan(OperationRequest request, ObservedState world) => Draft(request, world).WillHappen;

    private static string Text(IEnumerable<string> plan) => string.Join(' ', plan);

    private static ObservedState Down(params string[] names) => Well with
    {
        Testdb = [.. Well.Names.Select(name => Health(name, names.Contains(name) ? TestdbStatus.Silent : TestdbStatus.Serving))],
    };

    private static ObservedState Routed(ObservedState world, string site, string service) => world with
    {
        Routes = [.. world.Routes.Select(route => new SiteRoute(route.Site, route.Site == site ? service : route.Service, ["testdb", "testdb-federated", "group"]))],
    };

    private static ClusterSnapshot Node(string name, int ready = 3) => Cluster(name) with
    {
        Databases = [new("testdb", IsPersistent: true, IsActiveActive: true)],
        // The pod that is not ready is the last: pods are killed from the first on.
        Pods = [.. Enumerable.Range(0, 3).Select(n => new PodSnapshot($"{name}-{n}", n < ready ? "2/2" : "1/2", "Running", "0", "1m", null) { Uid = $"{n}", IsNode = true })],
    };
}
