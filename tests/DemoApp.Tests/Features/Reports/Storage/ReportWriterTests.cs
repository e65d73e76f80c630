using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Reports;
using DemoApp.Features.Reports.Figures;
using DemoApp.Features.Reports.Model;
using DemoApp.Features.Reports.Requests;
using DemoApp.Features.Reports.Runs;
using DemoApp.Features.Reports.Seconds;
using DemoApp.Features.Reports.Storage;
using DemoApp.Kubernetes;
using DemoApp.Lab.Database.Tests;
using DemoApp.Platform.Background;
using DemoApp.Redis;
using DemoApp.Tests.Features.Reports.Runs;
using DemoApp.Tests.Running;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Storage;

/// <summary>The writers get scripted runs, and share them through the lab's API server.</summary>
public sealed class ReportWriterTests(RunningApplication program) : IClassFixture<RunningApplication>, IDisposable
{
    private static readonly string[] Outage = ["0 see a b", "2 see a b", "3 start break a", "4 see a!silent b", "8 see a b", "10 see a b"];

    private readonly TestClock clock = new(RunPlay.Zero.AddSeconds(10));
    private readonly LogLines log = new();

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    private ConfigMaps Maps => program.Services.GetRequiredService<ClusterApis>().Home.Maps;

    [Fact]
    public async Task Report_OfTwoReplicas_EndsOnceBothHaveSentTheirShare_AndBothReturnIt()
    {
        var (store, records) = (CreateStore(new ReportConfigMaps(Maps)), program.Services.GetRequiredService<ClusterRecords>());
        var (leaderRuns, otherRuns) = (Create<RunBook>(), Create<RunBook>());
        using var leader = await StartAsync(leaderRuns, store, KeepReports.ConfigMap, second: 0);
        using var other = await StartAsync(otherRuns, store, KeepReports.ConfigMap, second: 1);
        await Until.SeenAsync("two heartbeats", () => records.Current.Count(map => map.Data.ContainsKey("replica.v1")), n => n == 2);

        PlayOutage(leaderRuns);
        Assert.Equal("running", Assert.Single(leader.Recent).Status);
        PlayOutage(otherRuns);
        await Until.SeenAsync("the adopted report", () => Tick(() => other.Recent.Single().Status), status => status == "ended");

        var stored = await store.FindAsync(Assert.Single(await store.ListCachedAsync(Ct)).Id, Ct);
        Assert.All([stored!, leader.Recent.Single(), other.Recent.Single()], report => Assert.Equal(new(2, 0), report.Replicas));
    }

    [Fact]
    public async Task Report_ThatCannotBeSaved_IsShown_AndSavedOnceTheStoreWorks()
    {
        // A file takes the place of the reports' folder.
        var folder = Path.Combine(Path.GetDirectoryName(program.Kubeconfig)!, "blocked");
        await File.WriteAllTextAsync(folder, "", Ct);
        var (runs, store) = (Create<RunBook>(), CreateStore(new ReportFiles(folder)));
        using var writer = await StartAsync(runs, store, KeepReports.Disk);

        PlayOutage(runs);
        await Until.SeenAsync("a warning", () => log.With("Could not save report"), lines => lines.Count > 0);
        var report = Assert.Single(writer.Recent);
        Assert.Equal("ended", report.Status);
        var shelf = Create<ReportShelf>(runs, writer, store);
        Assert.Equal(report.Id, Assert.Single(await shelf.ListAsync(Ct)).Id);
        Assert.Equal((report.Id, report.Id), ((await shelf.FindAsync(report.Id, Ct))?.Id, (await shelf.CurrentAsync(Ct))?.Id));
        // Whoever looks for an earlier outage must not conclude that there was none.
        await Assert.ThrowsAsync<OperationRefusedException>(async () => await shelf.ReadNewestFirstAsync(_ => true, Ct).ToListAsync(Ct));

        File.Delete(folder);
        await Until.SeenAsync("the saved report", () => Tick(() => store.FindAsync(report.Id, Ct)), saved => saved?.Status == "ended");
    }

    [Theory]
    [InlineData(3)]
    [InlineData(5)]
    public async Task Report_ThatIsFinished_IsNotOverwrittenByAReplicaThatOpensItsRunLate(int lines)
    {
        string[] replayed = ["0 see a b", "60 learn a 3", "60 see a!silent b", "61 see a b", "63 see a b"];
        var store = CreateStore(new ReportFiles(Path.Combine(Path.GetDirectoryName(program.Kubeconfig)!, $"late-{lines}")));
        var finished = Documents.Samples.Report("a", second: 3) with { EndedAt = RunPlay.Zero.AddSeconds(8) };
        await store.SaveAsync(finished, Ct);
        var (runs, clusters) = (Create<RunBook>(), new Dictionary<string, ClusterDiagnosis>());
        using var writer = await StartAsync(runs, store, KeepReports.Disk);

        foreach (var line in replayed.Take(lines))
        {
            runs.Step(RunPlay.Input(line.Split(' '), clusters), []);
        }
        await writer.FinishAsync(Ct);

        Assert.Equal(ReportJson.Write(finished), ReportJson.Write((await store.FindAsync(finished.Id, Ct))!));
        Assert.Equal(ReportJson.Write(finished), ReportJson.Write(Assert.Single(writer.Recent)));
    }

    [Theory]
    [InlineData(6.0, 7.0, 7.5)]
    [InlineData(9.1, 9.4, 9.5)] // After a stall, two ticks and the stop fall into one second.
    public void Share_OfAReplicaThatStops_HasItsLastRequests(double firstTick, double secondTick, double stop)
    {
        var (runs, seconds, tallies) = (Create<RunBook>(), new SecondLog(), Create<RequestTallies>());
        var closer = Create<SecondCloser>(tallies, seconds, Create<BuiltInVisitor>());
        PlayOutage(runs, lines: 4);
        foreach (var second in new[] { 5, firstTick, secondTick, stop })
        {
            tallies.All.First().Count(500, TimeSpan.Zero, "testdb");
            closer.Close(RunPlay.Zero.AddSeconds(second), runs.Add, new(canceled: true));
        }

        var page = runs.Current!;
        var share = Create<ReportBuilder>(seconds).BuildShare(page, new(page.Run, RunPlay.Zero.AddSeconds(stop), EndReason.Stopped));

        Assert.Equal(4, share.Sites[0].Requests.Refused);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Report_AtAShutdown_HasTheLastRequest_WhicheverServiceStopsFirst(bool writerStopsFirst)
    {
        var store = CreateStore(new ReportFiles(Path.Combine(Path.GetDirectoryName(program.Kubeconfig)!, $"shutdown-{writerStopsFirst}")));
        var (runs, seconds, tallies) = (Create<RunBook>(), new SecondLog(), Create<RequestTallies>(clock));
        var closer = Create<SecondCloser>(tallies, seconds, Create<BuiltInVisitor>());
        using var writer = Create<ReportWriter>(runs, Create<ReportBuilder>(seconds, clock), store, clock);
        using var recorder = Create<TimelineRecorder>(runs, closer, writer, clock);
        await writer.StartAsync(Ct);
        PlayOutage(runs, lines: 4);
        tallies.All[0].Count(500, TimeSpan.Zero, "testdb");

        LoopService[] order = writerStopsFirst ? [writer, recorder] : [recorder, writer];
        foreach (var service in order)
        {
            await service.StopAsync(Ct);
        }

        var report = (await store.FindNewestAsync(Ct))!;
        Assert.Equal((EndReason.Stopped, 1), (report.EndReason, report.Sites[0].Requests.Refused500));
    }

    [Fact]
    public async Task ConfigMap_ThatIsDamaged_IsNamedOnceAndNotDeleted()
    {
        const string Id = "20200102-030405-a";
        await Maps.PutAsync(new($"demoapp-report-{Id}", [new("report.json", "{}")], ("demoapp", "report")), Ct);
        var storage = new ReportConfigMaps(Maps);
        var store = CreateStore(storage, maxReports: 0);

        await store.SaveAsync(Documents.Samples.Report(), Ct);

        Assert.Empty(await store.ListCachedAsync(Ct));
        Assert.Equal(Id, Assert.Single(await storage.ListAsync(Ct)).Id);
        Assert.Single(log.With($"ConfigMap demoapp-report-{Id}"));
        await storage.DeleteAsync(Id, Ct);
    }

    [Theory]
    [InlineData(2.9, 0)]
    [InlineData(3.1, 1)]
    public void Run_RightAfterAnOutage_HasOnlyTheErrorsThatBeganAfterItsBreak(double began, int errors)
    {
        var time = new TestClock(RunPlay.Zero.AddSeconds(3.9));
        var (runs, seconds, tallies) = (Create<RunBook>(), new SecondLog(), Create<RequestTallies>(time));
        PlayOutage(runs, lines: 4);
        tallies.All[0].Count(504, TimeSpan.FromSeconds(3.9 - began), "testdb");
        tallies.All[0].Count(500, TimeSpan.Zero, "testdb");
        Create<SecondCloser>(tallies, seconds, Create<BuiltInVisitor>()).Close(RunPlay.Zero.AddSeconds(4), runs.Add, new(canceled: true));
        var visit = new Visit(504, null, TestdbStatus.Silent, RunPlay.Zero.AddSeconds(began));
        seconds.Add(new(RunPlay.Zero.ToUnixTimeSeconds() + 4, [default(SiteSecond) with { Visit = visit }, default]));

        var report = Create<ReportBuilder>(seconds, clock).Build(runs.Current!, null);

        var (site, columns) = (report.Sites[0], report.Seconds.Sites[0]);
        Assert.Equal((1, errors, errors), (site.Requests.Refused500, site.Requests.Silent504, columns.Silent.Sum()));
        Assert.Equal((errors, errors), (site.Visitor?.Downtime ?? 0, columns.Visitor!.Value.Count(status => status == 504)));
    }

    [Theory]
    [InlineData("fault", "a", 3.5, true, "presenter")]
    [InlineData("scale", "a", null, true, "presenter")]
    [InlineData("fault", "b", null, true, null)]
    [InlineData("federate", "a", null, true, null)]
    [InlineData("fault", "a", 1.5, false, null)]
    public void Run_ThatBeginsWithASymptom_ListsTheOperationUnderWay_AndSaysWhoCausedIt(
        string kind, string cluster, double? finished, bool isListed, string? by)
    {
        var (runs, operations, clusters) = (Create<RunBook>(), Create<OperationLog>(), new Dictionary<string, ClusterDiagnosis>());
        operations.Learn(new(
            "1", OperationKinds.Named(kind), OperationStatus.Succeeded, [cluster], RunPlay.Zero.AddSeconds(1),
            finished is { } second ? RunPlay.Zero.AddSeconds(second) : null, "presenter", [], ""));
        runs.Step(RunPlay.Input("0 see a b".Split(' '), clusters), []);
        runs.Step(RunPlay.Input("4 see a!silent b".Split(' '), clusters), []);

        var report = Create<ReportBuilder>(operations, new SecondLog(), clock).Build(runs.Current!, null);

        Assert.Equal((isListed, by), (report.Operations.Length == 1, report.By));
    }

    [Fact]
    [CiTier]
    public async Task Report_OfARunThatGoesOn_IsSaved_AlsoAfterTheClockWasSetBack()
    {
        var folder = Path.Combine(Path.GetDirectoryName(program.Kubeconfig)!, "set-back");
        var (runs, store) = (Create<RunBook>(), CreateStore(new ReportFiles(folder)));
        var shifted = new ShiftedClock(clock) { Shift = TimeSpan.FromHours(1) };
        using var writer = Create<ReportWriter>(runs, store, shifted);
        await writer.StartAsync(Ct);
        PlayOutage(runs, lines: 4);
        var first = await Until.SeenAsync("the first save", () => Tick(() => store.FindNewestAsync(Ct)), saved => saved is not null);

        shifted.Shift = TimeSpan.Zero;

        var second = await Until.SeenAsync(
            "the next save", () => Tick(() => store.FindNewestAsync(Ct)), saved => saved!.EndedAt != first!.EndedAt);
        Assert.Equal(("stopped", true), (second!.Status, second.EndedAt < first!.EndedAt));
    }

    public void Dispose() => log.Dispose();

    private static void PlayOutage(RunBook runs, int lines = int.MaxValue)
    {
        var clusters = new Dictionary<string, ClusterDiagnosis>();
        foreach (var line in Outage.Take(lines))
        {
            runs.Step(RunPlay.Input(line.Split(' '), clusters), []);
        }
    }

    /// <param name="second">The registry's clock stands still there, so that no replica seems dead on a busy machine.</param>
    private async Task<ReportWriter> StartAsync(RunBook runs, ReportStore store, KeepReports keep, int second = 0)
    {
        var replicas = Create<ReplicaRegistry>(new ReportOptions { Keep = keep }, new TestClock(RunPlay.Zero.AddSeconds(second)));
        var writer = Create<ReportWriter>(runs, store, replicas, clock, new Logger<ReportWriter>(log));
        await writer.StartAsync(Ct);
        return writer;
    }

    /// <summary>The writers poll by this clock.</summary>
    private T Tick<T>(Func<T> observe)
    {
        clock.Advance(TimeSpan.FromMilliseconds(40));
        return observe();
    }

    private ReportStore CreateStore(IReportStorage storage, int maxReports = 50) =>
        new(storage, maxReports, clock, new Logger<ReportStore>(log));

    private T Create<T>(params object[] arguments) => ActivatorUtilities.CreateInstance<T>(program.Services, arguments);

    /// <summary>Shows another time of day, while its timers keep their pace.</summary>
    private sealed class ShiftedClock(TestClock clock) : TimeProvider
    {
        public TimeSpan Shift { get; set; }

        public override DateTimeOffset GetUtcNow() => clock.GetUtcNow() + Shift;

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
            clock.CreateTimer(callback, state, dueTime, period);
    }
}
