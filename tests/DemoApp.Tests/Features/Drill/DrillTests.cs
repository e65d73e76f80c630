using DemoApp.Composition;
using DemoApp.Features.Drill;
using DemoApp.Features.Operations;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Kubernetes;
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

    [Theory]
    [InlineData(false, 1, "only in the lab")]
    [InlineData(true, 4, "at least two clusters")]
    public void Drill_ThatCannotRun_IsRefused(bool isLab, int incident, string reason) =>
        Assert.Contains(reason, Draft(incident, OneCluster with { IsLab = isLab }).Refusal!.Detail, StringComparison.Ordinal);

    [Fact]
    public void Drill_OfAnUnknownIncident_NamesTheRange() => Assert.EndsWith(
        "from 1 to 7.", Assert.Throws<OperationRefusedException>(() => Draft(8, OneCluster)).Message, StringComparison.Ordinal);

    [Fact]
    public void Choice_IsAnUnsolvedIncidentThatTheLabCanRun_AsLongAsThereIsOne()
    {
        Assert.All(Enumerable.Range(0, 20), _ => Assert.Equal(3, Incidents.Choose(OneCluster, [1, 2, 6]).Number));
        Assert.Null(Incidents.Choose(OneCluster, [1, 2, 3, 6]).WhyUnavailable(OneCluster));
    }

    [Fact]
    public void BestTime_IsTheFastestSolutionWithoutAReveal_AndSurvivesARestart()
    {
        var store = Open();
        Play(store, 90, DrillStatus.Solved);
        Play(store, 60, DrillStatus.Solved);
        Play(store, 70, DrillStatus.Solved);
        Play(store, 10, DrillStatus.GivenUp);
        Play(store, 20, DrillStatus.Solved, isRevealed: true);

        Assert.Equal([new(1, 60)], Open().Best);
        Assert.Equal(store.Last!.Script.Fix.Commands.ToArray(), Open().Last!.Script.Fix.Commands.ToArray());
        Assert.Contains("best time 60 s", DrillText.List(Open().Best), StringComparison.Ordinal);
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
    }

    [Fact]
    public void Page_WithoutKubectlOnThePath_SaysWhereToGetIt()
    {
        var clusters = new ConfigurationBuilder().AddInMemoryCollection([new("0:Name", "a")]).Build().GetChildren();
        var (drill, banner) = (new DrillView(DrillStatus.Running, true, []), new StartBanner("http://localhost", [.. clusters]));
        Assert.Contains("https://kubernetes.io/", DrillText.Page(drill, banner, folder.FullName), StringComparison.Ordinal);

        File.WriteAllText(Path.Combine(folder.FullName, OperatingSystem.IsWindows() ? "kubectl.exe" : "kubectl"), "");
        Assert.DoesNotContain("https://kubernetes.io/", DrillText.Page(drill, banner, folder.FullName), StringComparison.Ordinal);
    }

    private static OperationDraft Draft(int incident, ObservedState world) =>
        new DrillKind().Draft(new DrillRequest(Incident: incident), world);

    private static void Play(DrillStore store, int seconds, DrillStatus status, bool isRevealed = false)
    {
        var (setup, start) = (new Setup("a", "a", "name", false, []), DateTimeOffset.UnixEpoch);
        store.Begin(new("id", 1, setup, Incidents.Find(1).Script(new(setup, OneCluster)), new("id", []) { IsRevealed = isRevealed })
        {
            StartedAt = start,
        });
        store.Update("id", drill => drill.End(status, start.AddSeconds(seconds)));
    }

    private DrillStore Open() => new(folder.FullName, NullLogger.Instance);
}
