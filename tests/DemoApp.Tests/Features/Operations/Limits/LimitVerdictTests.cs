using System.Collections.Immutable;
using DemoApp.Features.Operations;
using DemoApp.Features.Operations.Limits;
using DemoApp.Redis;
using Xunit;
using static DemoApp.Tests.Features.Operations.Worlds;

namespace DemoApp.Tests.Features.Operations.Limits;

public sealed class LimitVerdictTests
{
    private static readonly DateTimeOffset Start = DateTimeOffset.UnixEpoch;
    private static readonly DateTimeOffset Due = Start + TimeSpan.FromMinutes(2);
    private static readonly ObservedState Well = Of(Seen("a"), Seen("b"));
    private static readonly ObservedState Down = Well with
    {
        Testdb = [Health("a", TestdbStatus.Silent), Health("b", TestdbStatus.Serving)],
        Routes = [new("a", "testdb", [], Answers: false), new("b", "testdb", [])],
    };

    [Theory]
    [InlineData("running")]
    [InlineData("cancelled")]
    public void Break_NotSeenToItsEnd_IsNotHealedForServingBeforeTheTime(string status) =>
        Assert.Equal(LimitVerdict.Word.Wait, Verdict(Break(status), Well, Start));

    [Fact]
    public void Break_ThatSomeoneHealedFirst_NeedsNoHealing()
    {
        Assert.Equal(LimitVerdict.Word.NotNeeded, Verdict(Break("succeeded"), Well, Start));
        Assert.Equal(LimitVerdict.Word.NotNeeded, Verdict(Break("cancelled"), Well, Due));
    }

    [Fact]
    public void Break_WhoseTimeIsUp_IsHealedAndNotBefore()
    {
        Assert.Equal(LimitVerdict.Word.Wait, Verdict(Break("succeeded"), Down, Due - TimeSpan.FromSeconds(1)));
        Assert.Equal(LimitVerdict.Word.Heal, Verdict(Break("succeeded"), Down, Due));
        // Also before the rec runs: the page of a federation need not wait for it.
        Assert.Equal(LimitVerdict.Word.Heal, Verdict(Break("running"), Down, Due));
    }

    [Fact]
    public void Break_ThatFederates_IsHealedOnceThePageAnswersAndOneThatRepairs_OnceTestdbDoes()
    {
        var away = Down with { Routes = [new("a", "testdb-federated", []), new("b", "testdb", [])] };
        Assert.Equal(LimitVerdict.Word.NotNeeded, Verdict(Break("succeeded", "federate"), away, Due));
        Assert.Equal(LimitVerdict.Word.Heal, Verdict(Break("succeeded", "repair"), away, Due));
    }

    [Fact]
    public void Break_AfterAnotherOfTheSameCluster_LeavesItToTheNewer()
    {
        var (old, next) = (Break("succeeded"), Break("running") with { Id = "2", StartedAt = Start + TimeSpan.FromMinutes(1) });
        Assert.Equal(LimitVerdict.Word.NotNeeded, LimitVerdict.Of(old, old.TimeLimit!, Down, [next, old], Due));
        Assert.Equal(LimitVerdict.Word.Heal, LimitVerdict.Of(old, old.TimeLimit!, Down, [next with { Clusters = ["b"] }, old], Due));
    }

    [Fact]
    public void Break_OfAClusterNotSeenYet_WaitsForIt()
    {
        Assert.Equal(LimitVerdict.Word.Wait, Verdict(Break("succeeded"), Down with { Testdb = [Health("a", TestdbStatus.Unknown)] }, Due));
        // The database of a program that was started anew answers before the rec tells that it is about to be broken.
        Assert.Equal(
            LimitVerdict.Word.Wait, Verdict(Break("running"), Well with { Clusters = [Seen("a") with { IsListed = false }, Seen("b")] }, Due));
    }

    [Fact]
    public void Break_ThatIsOnlyAboutToBegin_WaitsUntilItHas()
    {
        Assert.Equal(LimitVerdict.Word.Wait, Verdict(Break("running"), Well, Due));
        var asked = Seen("a") with { Rec = Cluster("a", recovery: true).Rec };
        Assert.Equal(LimitVerdict.Word.Wait, Verdict(Break("running"), Well with { Clusters = [asked, Seen("b")] }, Due));
        Assert.Equal(LimitVerdict.Word.Heal, Verdict(Break("running"), Down with { Clusters = [asked, Seen("b")] }, Due));
    }

    [Fact]
    public void Healing_OfSeveralClusters_RepairsThoseThatAreDown()
    {
        var view = Break("succeeded") with { Clusters = ["a", "b"] };
        var (request, key) = Assert.Single(LimitVerdict.Healing(view, view.TimeLimit!, Down));
        Assert.Equal(("repair", "a", "time limit of 1: a"), (request.Kind, request.Cluster, key));
        Assert.Equal(
            ["a", "b"], Assert.Single(LimitVerdict.Healing(view, view.TimeLimit! with { Then = "federate" }, Down)).Request.Clusters);
    }

    private static LimitVerdict.Word Verdict(OperationView view, ObservedState world, DateTimeOffset now) =>
        LimitVerdict.Of(view, view.TimeLimit!, world, [view], now);

    private static OperationView Break(string status, string then = "repair") => new(
        "1", "break", status, ["a"], Start, null, "presenter", [], "")
    {
        TimeLimit = new(Due, then, TimeLimitView.Waiting, ImmutableArray<string>.Empty),
    };
}
