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
    public void Plan_AfterAFailover_ListsOnlyWhatWillBeDone()
    {
        var draft = Reset(FailedOver);

        Assert.Equal(
            [
                "Recovers testdb in a.",
                "testdb in a resyncs from b. Writes from just before the outage that were not replicated yet are lost.",
                "The shop in a switches back to its local database.",
                "Removes the Service testdb-federated and DemoApp's label on testdb in both clusters.",
            ],
            draft.WillHappen);
        Assert.Contains(
            "exec a-0", Assert.Single(draft.Kubectl, line => line.Contains("rladmin", StringComparison.Ordinal)), StringComparison.Ordinal);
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
    public void Plan_WithAFederationOfOthers_NamesItAndDeletesNothing()
    {
        var draft = Reset(Of(Site("a") with { Federated = [], IsFederatedByOthers = true }, Site("b")));

        Assert.Equal(["Left unchanged: the Service testdb-federated in a, which DemoApp did not create."], draft.WillHappen);
        Assert.Empty(draft.Kubectl);
    }

    [Theory]
    [InlineData(true, "and every other key if that is not enough.")]
    [InlineData(false, "but no keys of other applications.")]
    public void Plan_OfAFullDatabase_AnnouncesWhatIsDeleted(bool isLab, string ending)
    {
        var world = Complaining("OOM command not allowed") with { IsLab = isLab };

        Assert.EndsWith(ending, Assert.Single(Reset(world).WillHappen), StringComparison.Ordinal);
        Assert.Equal("Out of memory", new RepairKind().Draft(new RepairRequest(Cluster: "a"), world).Refusal?.Title);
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
