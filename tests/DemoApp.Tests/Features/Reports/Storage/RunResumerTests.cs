using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Reports.Events;
using DemoApp.Features.Reports.Model;
using DemoApp.Features.Reports.Runs;
using DemoApp.Features.Reports.Seconds;
using DemoApp.Features.Reports.Storage;
using DemoApp.Kubernetes;
using DemoApp.Platform.Targets;
using DemoApp.Tests.Features.Operations.FailureMatrix;
using DemoApp.Tests.Features.Reports.Documents;
using DemoApp.Tests.Running;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Storage;

public sealed class RunResumerTests(RunningApplication program) : IClassFixture<RunningApplication>
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    /// <param name="recAge">By how many seconds the recorded recs are older than the lab's. Null stands for an earlier release.</param>
    [Theory]
    [InlineData(false, 0, true)]
    [InlineData(false, null, true)]
    [InlineData(true, null, false)]
    [InlineData(false, 60, false)]
    public async Task Start_KeepsTheEnding_UnlessTheLabWasResetSince(bool isReset, int? recAge, bool keepsEnding)
    {
        var folder = Path.Combine(Path.GetDirectoryName(program.Kubeconfig)!, $"resumed-{isReset}-{recAge}");
        var store = new ReportStore(new ReportFiles(folder), 1, TimeProvider.System, NullLogger<ReportStore>.Instance);
        await store.SaveAsync(RecordOutage(recAge), Ct);
        var settings = new ConfigurationBuilder().AddCommandLine([$"--Lab:Reset={isReset}"]).Build();
        var diagnosis = Create<DiagnosisService>();
        var unread = diagnosis.Stored;

        using var resumer = Create<RunResumer>(store, Create<RunBook>(), diagnosis, settings);
        await resumer.StartAsync(Ct);

        var stored = await Until.SeenAsync("the stored diagnoses", () => diagnosis.Stored, seen => seen != unread);
        Assert.Equal(keepsEnding, stored.Values.Any(cluster => cluster.Incident is not null));
        Assert.Single(await store.ListCachedAsync(Ct));
    }

    [Fact]
    [CiTier]
    public async Task Report_AfterARestartInAnOutage_RecordsThatTheClusterWasLeftBroken_UntilItsRepair()
    {
        await using var lab = await TestLab.StartAsync(recordsRuns: true);
        await lab.RunAsync(new BreakRequest([Scenario.A]));
        await lab.UntilAsync("the operator's end", () => lab.Replica.State.Diagnoses[Scenario.A].Phase == ClusterPhase.AwaitingRepair);
        // A restart kills the replica, which releases its Leases only after it has stored the break's end.
        await lab.UntilAsync("the release of the Leases", async () => await lab.LeasesOfAsync(lab.Replica.Holder) is []);

        await lab.RestartAsync();
        await lab.UntilAsync("the diagnosis", () => lab.Replica.State.Diagnoses[Scenario.A].Facts.WasLeftBroken);
        Assert.True(lab.Replica.State.Diagnose(Scenario.A).Facts.WasLeftBroken);
        await lab.UntilAsync("the run", () => lab.Replica.Get<RunBook>().Current is not null);
        await lab.RunAsync(new RepairRequest(Scenario.A));
        await lab.UntilAsync("the end of the run", () => lab.Replica.Get<RunBook>().Current is null);

        var report = lab.Replica.Get<ReportWriter>().Recent.First();
        Assert.Contains(report.Events, change => change.Facts?.GetValueOrDefault(Scenario.A)?.WasLeftBroken == true);
        var atEnd = RecordedClusters.AtEndOf(report).Diagnoses[Scenario.A].Facts;
        Assert.False(atEnd.WasLeftBroken);
        Assert.Equal(lab.Replica.State.Cluster(Scenario.A).Rec!.CreatedAt!.Value, atEnd.Rec!.CreatedAt);
    }

    /// <summary>The stored run is a recorded one, cut off where its database falls silent.</summary>
    [Theory]
    [InlineData("nothing", true)]
    [InlineData("pause", false)]
    [InlineData("clock", false)]
    [InlineData("release", false)]
    [InlineData("step", false)]
    [InlineData("order", false)]
    public async Task Outage_ThatWasInterrupted_ContinuesItsRun_OrElseBeginsAnew(string obstacle, bool continues)
    {
        var recorded = RecordOutage(recAge: 0);
        var stoppedAt = recorded.Events.First(change => change is { Kind: EventKind.Database, Value: "Silent" }).At;
        var seconds = recorded.Seconds;
        var sites = obstacle == "order" ? [.. seconds.Sites.Reverse()] : seconds.Sites;
        var report = recorded with
        {
            Mode = "real",
            Redacted = obstacle != "release",
            Status = "stopped",
            EndedAt = stoppedAt,
            Events = [.. recorded.Events.Where(change => change.At < stoppedAt)],
            Seconds = seconds with { Step = obstacle == "step" ? 2 : 1, Sites = sites },
        };
        var folder = Path.Combine(Path.GetDirectoryName(program.Kubeconfig)!, $"interrupted-{obstacle}");
        var store = new ReportStore(new ReportFiles(folder), 1, TimeProvider.System, NullLogger<ReportStore>.Instance);
        await store.SaveAsync(report, Ct);
        var minutes = obstacle switch { "pause" => 10, "clock" => -0.1, _ => 9 };
        var (diagnosis, clock) = (Create<DiagnosisService>(), new TestClock(stoppedAt.AddMinutes(minutes)));
        var target = program.Services.GetRequiredService<Target>() with { Kind = TargetKind.Clusters };
        var unread = diagnosis.Stored;
        using var resumer = Create<RunResumer>(store, Create<RunBook>(), new SecondLog(), diagnosis, clock, target);

        await resumer.StartAsync(Ct);
        var stored = await Until.SeenAsync("the stored diagnoses", () => diagnosis.Stored, seen => seen != unread);

        Assert.Equal(continues, stored[Scenario.A].OpenIncident!.BeganAt != clock.GetUtcNow());
    }

    private Report RecordOutage(int? recAge)
    {
        var report = RecordedRunTests.Read("runs/report-outage.json.gz");
        var clusters = program.Services.GetRequiredService<ClusterWatchers>();
        // The recorded run ends with a reset, which would close its ending.
        var events = report.Events.Where(change => change.Kind != EventKind.Operation);
        return report with
        {
            Operations = [],
            Events = [.. events.Select(change => change with { Facts = change.Facts?.ToDictionary(facts => facts.Key, WithAge) })],
        };

        RecordedFacts WithAge(KeyValuePair<string, RecordedFacts> facts)
        {
            var createdAt = clusters.Find(facts.Key)!.Rec!.CreatedAt - recAge * TimeSpan.FromSeconds(1);
            return facts.Value with { Rec = facts.Value.Rec! with { CreatedAt = createdAt } };
        }
    }

    private T Create<T>(params object[] arguments) => ActivatorUtilities.CreateInstance<T>(program.Services, arguments);
}
