using DemoApp.Commands;
using DemoApp.Features.Drill;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;
using DemoApp.Platform.Files;
using DemoApp.Platform.Targets;
using DemoApp.Tests.Features.Operations;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Logging.Abstractions;
using Xunit;

namespace DemoApp.Tests.Features.Drill;

public sealed class DrillTests : IDisposable
{
    private static readonly ObservedState OneCluster =
        Worlds.Of(ClusterSnapshot.Unseen(new("a", null, "a", "redis", "a", "testdb")) with { Connected = true }) with { IsLab = true };

    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("demoapp-drill-");

    public void Dispose() => folder.Delete(recursive: true);

    [Fact]
    public void Drill_OnRealClusters_IsRefused() =>
        Assert.Contains("only in the lab", Draft(1, OneCluster with { IsLab = false }).Refusal!.Detail, StringComparison.Ordinal);

    [Fact]
    public void Drill_OfAnUnknownIncident_NamesTheRange() => Assert.EndsWith(
        "from 1 to 8.", Assert.Throws<OperationRefusedException>(() => Draft(9, OneCluster)).Message, StringComparison.Ordinal);

    [Fact]
    public void Choice_IsTheEasiestUnsolvedIncidentThatTheLabCanRun_AsLongAsThereIsOne()
    {
        Assert.Equal(6, Incidents.Choose(OneCluster, []).Number);
        Assert.Equal(8, Incidents.Choose(OneCluster, [6, 3, 1]).Number);
        Assert.Null(Incidents.Choose(OneCluster, [1, 2, 3, 4, 6, 8]).WhyUnavailable(OneCluster));
    }

    [Fact]
    public void Exec_OnTheTimeline_ShowsNoPassword() => Assert.Equal(
        "ran redis-cli in pod/a-0",
        new ClusterWrite(default, "a", "exec", "Pod", "redis", "a-0", new Dictionary<string, string?>(), ["redis-cli", "-a", "x"])
            .Describe());

    [Fact]
    public void Finding_ReplacesOnlyThatOfTheSameSubmitter()
    {
        var finding = new TeamFinding("Team", default, "a", null, "first", "wrong");
        var round = new FindingRound("id", []).With(finding, "one").With(finding with { Text = "other" }, "two")
            .With(finding with { Team = "TEAM", Text = "second" }, "one");

        Assert.Equal(["Team (2): other", "Team: second"], round.Findings.Select(kept => $"{kept.Team}: {kept.Text}"));
    }

    [Fact]
    public void BestTime_IsTheFastestSolutionWithoutARevealOrDamage_AndSurvivesARestart()
    {
        var store = Open();
        Play(store, 90, DrillStatus.Solved);
        Play(store, 60, DrillStatus.Solved);
        Play(store, 70, DrillStatus.Solved);
        Play(store, 10, DrillStatus.GivenUp);
        Play(store, 20, DrillStatus.Solved, isRevealed: true);
        Play(store, 30, DrillStatus.Solved, damage: "Deleted the database.");

        Assert.Equal([new(1, 60)], Open().Best);
        Assert.Equal(store.Last!.Script.Fix.Commands.ToArray(), Open().Last!.Script.Fix.Commands.ToArray());
        Assert.Contains("best time 1 min", DrillText.List(Open().Best), StringComparison.Ordinal);
    }

    [Fact]
    public void File_OfRelease27162d0e_OpensWithItsTimesAndNoVerdict()
    {
        var release = Path.Combine(ContentRoot.Find(AppContext.BaseDirectory), "tests", "data", "release-27162d0e");
        var store = new DrillStore(release, NullLogger.Instance);

        Assert.Equal([new(3, 5.4)], store.Best);
        Assert.Equal((DrillStatus.Solved, false, null), (store.Last!.Status, store.Last.IsAudited, store.Last.IsRepaired));
        Assert.Empty(store.Last.Damage);
    }

    [Theory]
    [InlineData("""{"format":2,"best":{},"last":null}""")]
    [InlineData("""{"format":1,"best":null,"last":null}""")]
    [InlineData("{ damaged")]
    public void File_ThatCannotBeRead_IsLeftUnchanged(string content)
    {
        var path = Path.Combine(folder.FullName, "drills.json");
        File.WriteAllText(path, content);
        var store = Open();
        Play(store, 60, DrillStatus.Solved);

        Assert.Equal((60, content), (store.Best[1], File.ReadAllText(path)));
        Assert.StartsWith($"Cannot read {path}", store.Problem, StringComparison.Ordinal);
    }

    [Fact]
    public void Page_WithoutKubectlOnThePath_SaysWhereToGetIt()
    {
        var target = new Target(TargetKind.Lab, [new("0") { Name = "a" }]);
        var (drill, banner) = (new DrillView(DrillStatus.Running, true, []), new StartBanner("http://localhost", target));
        Assert.Contains("https://kubernetes.io/", DrillText.Page(drill, banner, folder.FullName), StringComparison.Ordinal);

        File.WriteAllText(Path.Combine(folder.FullName, OperatingSystem.IsWindows() ? "kubectl.exe" : "kubectl"), "");
        Assert.DoesNotContain("https://kubernetes.io/", DrillText.Page(drill, banner, folder.FullName), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(1, 151, "the shop works")]
    [InlineData(1, 152, "the shop is slow")]
    [InlineData(400, 550, "the shop works")]
    [InlineData(400, 551, "the shop is slow")]
    public void Shop_IsSlow_OnlyIfItsWriteTakes150MsLongerThanTheFastest(int fastestMs, int ownMs, string summary)
    {
        var shop = new ShopCheck("a", true, TimeSpan.FromMilliseconds(ownMs), true)
        {
            UsualLatency = TimeSpan.FromMilliseconds(fastestMs),
            Databases = ["a", "b"],
        };

        Assert.Equal(summary, shop.Summary);
    }

    [Fact]
    public void Terminal_ShowsTheChecksOfAShop_OnlyWhenTheyChange()
    {
        var good = new ShopCheck("a", true, TimeSpan.Zero, true) { Databases = ["a", "b"] };
        var failing = new ShopCheck("b", true, null, null) { Databases = ["a", "b"] };
        var drill = Create() with { Status = DrillStatus.Running, Conditions = [.. good.Conditions, .. failing.Conditions] };
        var later = drill with { Conditions = [.. good.Conditions, .. (failing with { HasPod = false }).Conditions] };
        var now = DateTimeOffset.UnixEpoch.AddSeconds(65);

        Assert.Equal(3, DrillText.Changes(null, drill, "", now).Count());
        Assert.Empty(DrillText.Changes(drill, drill, "", now));
        Assert.Equal(
            ["  1:05  b  [NO] the shop has no pod [NO] the shop fails      [--] no write to replicate"],
            DrillText.Changes(drill, later, "", now));
    }

    [Theory]
    [InlineData("abcd-efgh")]
    [InlineData(null)]
    public void Page_ShowsAPasscode_OnlyIfOneWasGenerated(string? passcode)
    {
        var banner = new StartBanner("http://localhost", new Target(TargetKind.Lab, [new("0") { Name = "a" }])) { Passcode = passcode };

        var page = DrillText.Page(new(DrillStatus.Running, true, []), banner, folder.FullName);

        Assert.Equal(passcode is not null, page.Contains($"Passcode    {passcode}", StringComparison.Ordinal));
    }

    [Fact]
    public void Loss_ThatCouldNotBeRead_IsNotCountedAsNone() =>
        Assert.Equal((null, 2), (Create().WithLoss(null).LostWrites, Create().WithLoss(new([], 2, 0)).LostWrites));

    private static DrillRecord Create()
    {
        var setup = new Setup("a", "a", "name", false, []);
        return new("id", 1, setup, Incidents.Find(1).Script(new(setup, OneCluster)), new("id", []))
        {
            StartedAt = DateTimeOffset.UnixEpoch,
        };
    }

    private static OperationDraft Draft(int incident, ObservedState world) =>
        new DrillKind().Draft(new DrillRequest(Incident: incident), world);

    private static void Play(DrillStore store, int seconds, DrillStatus status, bool isRevealed = false, string? damage = null)
    {
        store.Begin(Create() with { Round = new("id", []) { IsRevealed = isRevealed }, Damage = damage is null ? [] : [damage] });
        store.Update("id", drill => drill.End(status, DateTimeOffset.UnixEpoch.AddSeconds(seconds)));
    }

    private DrillStore Open() => new(folder.FullName, NullLogger.Instance);
}
