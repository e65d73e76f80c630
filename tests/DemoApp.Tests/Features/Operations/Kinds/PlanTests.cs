using System.Collections.Immutable;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;
using DemoApp.Redis;
using Xunit;
using static DemoApp.Tests.Features.Operations.Worlds;

namespace DemoApp.Tests.Features.Operations.Kinds;

/// <summary>What each plan promises, where the clusters are not all well: only what is observed.</summary>
public sealed class PlanTests
{
    private static readonly OperationRequest BreakB = new BreakRequest(["b"]);
    private static readonly ObservedState Well = Of(Node("a"), Node("b"));
    private static readonly ObservedState SilentA = Down("a");

    [Fact]
    public void Break_OfTheLastThatServes_SaysThatNoneIsLeft()
    {
        Assert.Contains("a keeps serving.", Plan(BreakB, Well));
        Assert.Contains("Warning: no cluster will be left. Everyone will see errors.", Plan(BreakB, SilentA));
        Assert.Contains(
            "Warning: no cluster will be left. Everyone will see errors.", Plan(BreakB, Well with { AllOperations = [BreakOf(["a"])] }));
        Assert.Contains("Warning: no cluster will be left.", Draft(BreakB, SilentA).Refusal!.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public void Break_WithSeveralOthers_NamesThoseThatServe()
    {
        var three = Of(Node("a"), Node("b"), Node("c"));
        Assert.Contains("a and c keep serving.", Plan(BreakB, three));
        Assert.Contains("c keeps serving.", Plan(BreakB, three with { Testdb = [Health("b", TestdbStatus.Serving), Health("c", TestdbStatus.Serving)] }));
        var initializing = Of(Cluster("a", "Initializing"), Node("b"));
        Assert.Contains("Only a still serves, but it is not healthy.", Plan(BreakB, initializing));
    }

    [Fact]
    public void Break_WithOnlyTheLocalDatabaseBehindTheFederatedService_PromisesNoFailover()
    {
        var plan = Text(Plan(BreakB, Behind("b:1")));

        Assert.DoesNotContain("fails over", plan, StringComparison.Ordinal);
        Assert.Contains("attendees see 500.", plan, StringComparison.Ordinal);
        Assert.Contains("Warning: no other cluster's database is behind testdb-federated in b", plan, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("a:1 b:1", true, "over")]
    [InlineData("b:1", true, "waits")]
    [InlineData("b:1", false, "local only")]
    public void Federate_WaitsForAPeer_UnlessNoneServes(string addresses, bool peerServes, string expected)
    {
        var world = Behind(addresses.Split(' ')) with { AllOperations = peerServes ? [] : [BreakOf(["a"])] };
        var step = new FederateRequest(["b"]).Draft(world).Steps.Single(step => step is { Lane: "b", Id: "endpoint-ready" });

        var progress = step.Check!(world, false);

        Assert.Equal(expected, progress switch { { Over: false } => "waits", { Facts: null } => "over", _ => "local only" });
    }

    [Fact]
    public void Break_OfTheLastClusterThatServes_NeedsAConfirmation_AlsoDuringAnUpgrade()
    {
        var world = SilentA with { Clusters = [SilentA.Clusters[0], Node("b") with { Rec = Cluster("b", "Upgrade").Rec }] };

        Assert.Equal("b", BreakGuard.UnconfirmedLast(["b"], null, world)?.Confirm);
        Assert.Null(BreakGuard.UnconfirmedLast(["a"], null, world));
    }

    [Fact]
    public void Reset_OfARecThatNeverCameUp_PromisesNoData()
    {
        var world = SilentA with { Clusters = [Cluster("a", "PendingCreation"), Node("b")] };

        var plan = Text(Plan(ResetKind.Request, world));

        Assert.Contains("may never have been up", plan, StringComparison.Ordinal);
        Assert.DoesNotContain("from disk", plan, StringComparison.Ordinal);
    }

    [Fact]
    public void Break_OfAClusterWhosePageGoesAnotherWay_PromisesNoErrorsThere()
    {
        var federated = Behind("a:1", "b:1");
        Assert.Contains("The shop in b fails over via testdb-federated.", Plan(BreakB, federated));
        Assert.DoesNotContain("see 500", Text(Plan(BreakB, federated)), StringComparison.Ordinal);
        Assert.Contains("attendees see 500.", Text(Plan(BreakB, Routed(SilentA, "b", "testdb-federated"))), StringComparison.Ordinal);
        Assert.Contains("attendees in a see 500.", Text(Plan(new BreakRequest(["a", "b"]), Routed(Of(Node("a"), Node("b"), Node("c")), "b", "group"))), StringComparison.Ordinal);
    }

    [Fact]
    public void KillPods_WhereOneIsDownAlready_CountsThoseThatAreReady()
    {
        Assert.Contains("2 ready pods remain, so the cluster keeps its quorum.", Text(Plan(Kill(1), Well)), StringComparison.Ordinal);
        var lame = Of(Node("a", ready: 2), Node("b"));
        Assert.Contains("1 ready pod remains, so the cluster loses its quorum.", Text(Plan(Kill(1), lame)), StringComparison.Ordinal);
        Assert.Contains("lost for good", Text(Plan(Kill(2), lame)), StringComparison.Ordinal);
        Assert.Equal("a", Draft(Kill(1), lame with { AllOperations = [BreakOf(["b"])] }).Refusal?.Confirm);
        Assert.Contains("testdb in a is already down, and stays down.", Plan(Kill(1), SilentA));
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
        OperationRequest repair = new RepairRequest(Cluster: "a");
        Assert.Contains("testdb in a starts empty and resyncs from b.", Plan(repair, SilentA));
        Assert.Contains("No other cluster is serving now. Their writes follow once they are back.", Plan(repair, Down("a", "b")));
        var federated = Routed(SilentA, "a", "testdb-federated");
        Assert.Contains("The shop in a keeps running via testdb-federated.", Plan(repair, federated));
    }

    [Theory]
    [InlineData("testdb", "Warning: testdb in a is down. Attendees there will see errors until it is back.")]
    [InlineData("testdb-federated", "Kubernetes sends each connection to a ready database in any cluster.")]
    public void Route_WhereTestdbIsDown_SaysWhatThePageWillMeet(string service, string sentence)
    {
        var away = Routed(SilentA, "a", "group");
        Assert.Contains(sentence, Plan(new RouteRequest(Cluster: "a", Service: service), away with
        {
            Clusters = [.. away.Clusters.Select(cluster => cluster with { Federated = [new("b:1", null, Ready: true)] })],
        }));
        var allDown = Routed(Down("a", "b"), "a", "group");
        Assert.Contains("will see", Text(Plan(new RouteRequest(Cluster: "a", Service: service), allDown)), StringComparison.Ordinal);
    }

    [Fact]
    public void Federate_AndBack_SayWhatIsThereAlready()
    {
        var federated = Of(Node("a") with { Federated = [] }, Node("b") with { Federated = [] });
        Assert.Contains("testdb is already federated.", Plan(new FederateRequest(), federated));
        Assert.Contains("testdb is not federated: there is nothing to remove.", Plan(new UnfederateRequest(), Well));
        Assert.Contains("No database is serving now: attendees will see errors until one is.", Plan(new FederateRequest(["a"]), Down("a", "b")));
        Assert.Contains("testdb in a is down", Text(Plan(new UnfederateRequest(["a"]), SilentA)), StringComparison.Ordinal);
    }

    private static OperationRequest Kill(int pods) => new KillPodsRequest(Cluster: "a", Pods: pods);

    private static OperationDraft Draft(OperationRequest request, ObservedState world) => request.Draft(world);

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
        Databases = [new("testdb", IsPersistent: true, IsActiveActive: true) { HasReplica = true, IsReplicating = true }],
        // The pod that is not ready is the last: pods are killed from the first on.
        Pods = [.. Enumerable.Range(0, 3).Select(n => new PodSnapshot($"{name}-{n}", n < ready ? "2/2" : "1/2", "Running", "0", "1m", null) { Uid = $"{n}", IsNode = true })],
    };

    /// <summary>The shop in b uses the federated service, which has these addresses. The databases listen on a:1 and b:1.</summary>
    private static ObservedState Behind(params string[] addresses) => Routed(Well, "b", "testdb-federated") with
    {
        Clusters =
        [
            .. Well.Clusters.Select(cluster => cluster with
            {
                Endpoints = [$"{cluster.Name}:1"],
                Federated = [.. addresses.Select(address => new EndpointSnapshot(address, null, Ready: true))],
            }),
        ],
    };
}
