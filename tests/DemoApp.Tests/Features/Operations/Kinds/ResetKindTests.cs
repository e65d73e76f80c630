using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Talk.Stories;
using DemoApp.Kubernetes;
using DemoApp.Redis;
using DemoApp.Redis.Probing;
using Xunit;
using static DemoApp.Tests.Features.Operations.Worlds;

namespace DemoApp.Tests.Features.Operations.Kinds;

public sealed class ResetKindTests
{
    private static readonly ObservedState Healthy = Of(Site("a"), Site("b"));

    private static readonly ObservedState FailedOver =
        Of(Federated("a"), Federated("b")) with
        {
            Testdb = [Health("a", TestdbStatus.Silent), Health("b", TestdbStatus.Serving)],
            Routes = [new("a", "testdb-federated", []), new("b", "testdb", [])],
        };

    [Fact]
    public void Plan_OfHealthyClusters_HasNothingToDoAndNoCommands()
    {
        Assert.StartsWith("Nothing to do", Assert.Single(Reset(Healthy).WillHappen), StringComparison.Ordinal);
        Assert.Empty(Reset(Healthy).Kubectl);
        Assert.All(Reset(Healthy).Steps, step => Assert.True(step.IsIdle, step.Name), throwIfEmpty: true);
    }

    [Fact]
    public void Steps_AfterAFailover_KeepItUntilTheLocalDatabaseServes()
    {
        var steps = Reset(FailedOver).Steps;
        var names = steps.Select(step => step.Name).ToList();

        Assert.True(names.IndexOf("a: testdb serves") is var serves and > 0 && serves < names.IndexOf("a: patch ConfigMap demoapp-route"));
        var wait = names.IndexOf("b: wait until no shop uses testdb-federated");
        Assert.Equal("b: remove the label of testdb", names[wait + 1]);
        Assert.Equal((false, "a"), (steps[wait].Check!(FailedOver, false).Over, steps[wait].Check!(FailedOver, false).BlockedBy));
    }

    [Fact]
    public void Steps_OfADatabaseThatKeepsRejectingTheShop_FailWithItsReason()
    {
        var world = Complaining("WRONGPASS");
        var progress = Reset(world).Steps.Single(step => step.Name == "a: testdb serves").Check!(world, false);

        Assert.True(progress.HasFailed);
        Assert.Contains("WRONGPASS", progress.Detail, StringComparison.Ordinal);
        Assert.StartsWith("Reset cannot fix this", Assert.Single(Reset(world).WillHappen), StringComparison.Ordinal);
    }

    [Fact]
    public void FederatedService_ThatAControllerRecreates_IsNamed_AndDoesNotBlockTheStory()
    {
        var wait = Reset(Of(Federated("a") with { FederatedUid = "1" })).Steps[^1].Check!;
        var recreated = Of(Federated("a") with { FederatedUid = "2" }, Site("b"));

        Assert.Contains("recreated", wait(recreated, false).Detail, StringComparison.Ordinal);
        Assert.False(wait(Of(Federated("a") with { FederatedUid = "1" }), false).Over);
        Assert.Null(new StoryKind().Draft(new StoryRequest(), Of(Federated("a") with { IsListed = true }, Seen("b"))).Refusal);
    }

    private static ObservedState Complaining(string error) => Healthy with
    {
        Testdb =
        [
            Health("a", TestdbStatus.Refused) with
            {
                Talks = true, IsOutOfMemory = ServerComplaint.Of(error)!.Value.IsOutOfMemory,
                Detail = ServerComplaint.Of(error)!.Value.Detail, ObservedAt = DateTimeOffset.UnixEpoch.AddMinutes(1),
            },
            Health("b", TestdbStatus.Serving),
        ],
    };

    private static ClusterSnapshot Site(string name) => Cluster(name) with { Databases = [new("testdb", true, true)] };

    private static ClusterSnapshot Federated(string name) => Site(name) with { Federated = [], OwnsFederatedService = true };

    private static OperationDraft Reset(ObservedState world) => new ResetKind().Draft(new ResetRequest(), world);
}
