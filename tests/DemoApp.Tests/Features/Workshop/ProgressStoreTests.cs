using System.Text.Json.Nodes;
using DemoApp.Features.Drill;
using DemoApp.Features.Workshop;
using DemoApp.Platform.Files;
using DemoApp.Tests.ResultTables;
using Microsoft.Extensions.Logging.Abstractions;
using Xunit;

namespace DemoApp.Tests.Features.Workshop;

public sealed class ProgressStoreTests : IDisposable
{
    private static readonly DrillRecord OldDrill = new DrillStore(
        Path.Combine(ContentRoot.Find(AppContext.BaseDirectory), "tests", "data", "release-27162d0e"), NullLogger.Instance).Last!;

    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("demoapp-progress-");

    private string FilePath => Path.Combine(folder.FullName, "progress.json");

    [Fact]
    public void Drill_OfAnEarlierRelease_IsListed_AlsoAfterARestart()
    {
        Open().Update(record => ProgressRules.AddDrill(record, OldDrill));

        var drill = Assert.Single(Open().Current!.Drills);
        Assert.Equal((3, "repaired", 5.4), (drill.Incident, drill.Outcome, drill.Seconds));
    }

    [Fact]
    public void File_OfALabThatAnEarlierReleaseHasMadeForget_Opens()
    {
        File.WriteAllText(FilePath, """
            {"step":"stake","since":"2026-03-02T09:00:00Z","format":1,"forgottenAt":"2026-03-02T08:00:00Z","hasConnected":true}
            """);

        var record = Open().Record;

        Assert.Equal((TeamStep.Stake, true), (record.Step, record.HasConnected));
    }

    [Fact]
    public void Drill_ThatAnEarlierReleaseHasCounted_StillUsesUpAStep()
    {
        var interrupted = OldDrill with { Status = DrillStatus.GivenUp, WantsRestore = false };
        Open().Update(record => ProgressRules.AddDrill(record, interrupted));
        Assert.Equal(0, Open().Record.PlayedDrills);
        var stored = JsonNode.Parse(File.ReadAllText(FilePath))!;
        stored["drills"]![0]!.AsObject().Remove("wasInterrupted");
        File.WriteAllText(FilePath, stored.ToJsonString());

        var store = Open();
        store.Update(record => ProgressRules.AddDrill(record, interrupted));

        Assert.Equal(1, store.Record.PlayedDrills);
    }

    [Fact]
    public void File_WithoutTheTimesOfSteps_IsRead_AndKeepsThemFromThenOn()
    {
        File.WriteAllText(FilePath, """{"format":1,"step":"break","since":"2026-03-02T09:00:00Z"}""");

        Open().Update(record => record with { Step = TeamStep.Done, StepSeconds = record.CountStepSeconds(record.Since.AddSeconds(42)) });

        Assert.Equal([null, null, 42, null], Open().Current!.Steps.Take(4).Select(step => step.Seconds));
    }

    [Theory]
    [InlineData("6691f739-second-break.json", "earlierOutage")]
    [InlineData("6691f739-second-repair.json", "outage")]
    public void File_WithASecondOutage_KeepsBoth_AndHasARepairedOneAsItsResult(string name, string result)
    {
        File.Copy(Path.Combine(ContentRoot.Find(AppContext.BaseDirectory), "tests", "data", "progress", name), FilePath);
        var stored = JsonNode.Parse(File.ReadAllText(FilePath))!;
        var world = Situation.Play("ok").World;
        var store = Open();

        store.Update(record => ProgressRules.Next(record, new(world.Now, world.DiagnoseAll(), [], [], new(DrillStatus.None, true, []))));

        var (view, written) = (Open().Current!, JsonNode.Parse(File.ReadAllText(FilePath))!);
        Assert.Equal(
            (TeamStep.FirstDrill, (double)stored[result]!["figures"]!["downtimeSeconds"]!, (DateTimeOffset)stored["since"]!),
            (view.Step, view.Outage!.DowntimeSeconds, view.CreatedAt));
        Assert.True(JsonNode.DeepEquals(stored["predictions"], written["predictions"]));
        Assert.All(["outage", "earlierOutage"], outage => Assert.All(
            stored[outage]!.AsObject(), field => Assert.True(JsonNode.DeepEquals(field.Value, written[outage]![field.Key]), field.Key)));
    }

    [Fact]
    public void Update_ThatChangesNothing_IsNotPublished()
    {
        var store = Open();
        List<TeamStep> published = [];
        store.Changed += progress => published.Add(progress.Step);

        store.Update(record => record with { Step = TeamStep.Break });
        store.Update(record => record with { Step = TeamStep.Break });

        Assert.Equal([TeamStep.Break], published);
    }

    [Theory]
    [InlineData("""{"format":2,"step":"break","since":"2026-03-02T09:00:00Z"}""")]
    [InlineData("""{"format":1,"step":"break","since":"2026-03-02T09:00:00Z","drills":[null]}""")]
    [InlineData("""{"format":1,"step":"break","since":"2026-03-02T09:00:00Z","drills":null}""")]
    [InlineData("""{"format":1,"step":"nap","since":"2026-03-02T09:00:00Z"}""")]
    [InlineData("{ damaged")]
    public void File_ThatCannotBeRead_IsLeftUnchanged(string content)
    {
        File.WriteAllText(FilePath, content);
        var store = Open();

        store.Update(record => record with { HasConnected = true });
        ProgressStore.Delete(folder.FullName);

        Assert.Equal((TeamStep.Connect, content), (store.Current!.Step, File.ReadAllText(FilePath)));
    }

    public void Dispose() => folder.Delete(recursive: true);

    private ProgressStore Open() => new("team-1", folder.FullName, new(TimeProvider.System), TimeProvider.System, NullLogger.Instance);
}
