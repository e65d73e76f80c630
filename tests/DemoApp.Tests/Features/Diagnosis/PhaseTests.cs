using DemoApp.Features.Diagnosis;
using Xunit;

namespace DemoApp.Tests.Features.Diagnosis;

/// <summary>A script has one observation for every ten seconds, in the words of <see cref="Facts"/>.</summary>
public sealed class PhaseTests
{
    private static readonly DateTimeOffset Zero = DateTimeOffset.UnixEpoch;

    [Theory]
    [InlineData(
        "ok, flag, flag refused 0, Initializing silent 2, silent, ok", "Healthy Recovering Recovering Recovering AwaitingRepair Healthy")]
    [InlineData("ok, flag refused 0, refused", "Healthy Recovering AwaitingRepair")]
    [InlineData("ok, flag, ok, silent", "Healthy Recovering Healthy Down")]
    [InlineData("ok, 2, refused 1, silent, ok", "Healthy Degraded Down Down Healthy")]
    [InlineData("flag refused, silent partition, silent, silent 1, silent errors", "Recovering Faulted AwaitingRepair Down Down")]
    [InlineData(
        "slow, slow flag refused, slow silent, slow, slow silent 1, slow silent", "Faulted Recovering AwaitingRepair Faulted Down Down")]
    [InlineData("unprobed, blind, blind refused, Initializing refused 1, Error", "Unknown Unknown Down Down Degraded")]
    [InlineData("left-broken Initializing silent, silent", "Recovering AwaitingRepair")]
    [InlineData("other", "Healthy")]
    public void Cluster_GoesThroughItsPhases(string script, string expected) =>
        Assert.Equal(expected, string.Join(' ', Play(script).Select(cluster => cluster.Phase)));

    [Theory]
    [InlineData("unprobed, silent blind, Initializing refused 1, 2, ok", null, null)]
    [InlineData("ok, silent, 2, ok", 10, 30)]
    [InlineData("ok, slow, ok", 10, 20)]
    [InlineData("refused, flag refused, silent", 10, null)]
    [InlineData("left-broken silent, ok", 0, 10)]
    public void Incident_HasOneBeginningAndEnd_AndAStartIsNone(string script, int? began, int? ended)
    {
        var incident = Play(script)[^1].Incident;

        Assert.Equal((began, ended), ((int?)(incident?.BeganAt - Zero)?.TotalSeconds, (int?)(incident?.EndedAt - Zero)?.TotalSeconds));
    }

    [Theory]
    [InlineData("ok", true)]
    [InlineData("rollout", false)]
    [InlineData("RunningRollingUpdate", false)]
    [InlineData("2", false)]
    [InlineData("slow", false)]
    [InlineData("blind", false)]
    public void Cluster_IsSettled_OnlyIfNothingIsUnderWay(string facts, bool isSettled) =>
        Assert.Equal(isSettled, Play(facts)[0].IsSettled);

    [Theory]
    [InlineData("silent", true)]
    [InlineData("2", true)]
    [InlineData("ok", false)]
    [InlineData("ok, silent", false)]
    public void StoredIncident_GoesOn_OnlyIfTheClusterHasNotHealedMeanwhile(string script, bool goesOn)
    {
        var stored = ClusterIncident.Begin(Facts.Parse("ok"), Zero.AddMinutes(-5), 3);

        Assert.Equal(goesOn, Play(script)[^1].Resume(stored, Zero.AddMinutes(1)).OpenIncident?.BeganAt == stored.BeganAt);
    }

    [Fact]
    public void StoredIncident_DoesNotGoOn_ForOneSlowProbeAtTheStart()
    {
        var cluster = ClusterDiagnosis.Next(null, Facts.Parse("silent left-broken") with { DatabaseSince = Zero }, Zero);

        Assert.Null(cluster.Resume(ClusterIncident.Begin(cluster.Facts, Zero.AddMinutes(-5)), Zero.AddSeconds(1)).Incident);
    }

    [Theory]
    [InlineData("ok, flag refused 0", "Breaking")]
    [InlineData("ok, flag refused 0, refused", "Watching")]
    [InlineData("ok, flag refused 0, silent rerouted", "FailingOver")]
    [InlineData("rerouted, flag refused 0 rerouted, silent rerouted", "Watching")]
    [InlineData("left-broken silent rerouted", "FailingOver")]
    [InlineData("ok, flag refused 0, 2", "Repairing")]
    [InlineData("ok, flag refused 0, ok", "Repaired, ended")]
    [InlineData("ok, flag refused 0, silent rerouted, ok", "Healthy, ended")]
    [InlineData("ok, 2, ok", "Recovered, ended")]
    [InlineData("ok, 2, ok, ok, ok, ok, rerouted", "Prepared, ended")]
    [InlineData("refused, ok", "Healthy")]
    public void Outage_HasAPhase(string script, string expected)
    {
        var history = Play(script);

        var outage = OutageState.Find([history[^1]], [], Zero.AddSeconds(10 * (history.Count - 1)));

        Assert.Equal(expected, $"{outage.Phase}{(outage.Ending is null ? "" : ", ended")}");
    }

    [Fact]
    public void Ending_IsThatOfTheLatestOutage_UntilAResetOrForAnHour()
    {
        ClusterDiagnosis[] clusters = [Play("ok, 2, ok")[^1], Play("ok, ok, 2, ok", "b")[^1], Play("ok, 2, ok", "c")[^1]];
        var now = Zero.AddMinutes(5);

        Assert.Equal("b", OutageState.Find(clusters, [], now).Ending?.Cluster);
        Assert.Null(OutageState.Find(clusters, [new(Intent.Reset, ["a"], now, now)], now).Ending);
        Assert.Null(OutageState.Find(clusters, [], now.AddHours(1)).Ending);
    }

    [Theory]
    [InlineData("a", "Repairing")]
    [InlineData("b", "Watching")]
    public void Repair_CountsOnlyInTheBrokenCluster(string repaired, string phase)
    {
        ClusterDiagnosis[] clusters = [Play("ok, flag refused 0, silent")[^1], Play("ok, ok, ok", "b")[^1]];
        var repair = new Intervention(Intent.Repair, [repaired], Zero.AddSeconds(25), FinishedAt: null);

        Assert.Equal(phase, $"{OutageState.Find(clusters, [repair], Zero.AddSeconds(30)).Phase}");
    }

    [Fact]
    public void Outage_ThatAResetHasHealed_IsNotShownAsRepaired()
    {
        var reset = new Intervention(Intent.Reset, ["a"], Zero.AddSeconds(15), Zero.AddSeconds(20));

        Assert.Equal(OutagePhase.Healthy, OutageState.Find([Play("ok, flag refused 0, ok")[^1]], [reset], Zero.AddSeconds(30)).Phase);
    }

    [Theory]
    [InlineData("growing", OutagePhase.Healthy)]
    [InlineData("RunningRollingUpdate 2", OutagePhase.Healthy)]
    [InlineData("2", OutagePhase.Breaking)]
    [InlineData("2 growing", OutagePhase.Breaking)]
    [InlineData("RunningRollingUpdate 1 refused", OutagePhase.Breaking)]
    internal void MissingPod_IsABreakUnlessItWasPlanned(string facts, OutagePhase expected)
    {
        var cluster = ClusterDiagnosis.Next(ClusterDiagnosis.Next(null, Facts.Parse("ok"), default), Facts.Parse(facts), default);

        Assert.Equal(expected, OutageState.Find([cluster], [], default).Phase);
    }

    private static List<ClusterDiagnosis> Play(string script, string name = "a")
    {
        List<ClusterDiagnosis> history = [];
        foreach (var words in script.Split(", "))
        {
            history.Add(ClusterDiagnosis.Next(history.LastOrDefault(), Facts.Parse(words, name), Zero.AddSeconds(10 * history.Count)));
        }
        return history;
    }
}
