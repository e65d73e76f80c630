using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Reports;
using DemoApp.Features.Reports.Model;
using DemoApp.Features.Reports.Runs;
using DemoApp.Features.Reports.Storage;
using DemoApp.Tests.Features.Reports.Documents;
using DemoApp.Tests.Features.Reports.Runs;
using DemoApp.Tests.Running;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Storage;

/// <summary>A visitor reads the reports while the cause of an outage is hidden. The runs are scripted.</summary>
[CiTier]
public sealed class HiddenReportTests(RunningApplication program) : IClassFixture<RunningApplication>, IDisposable
{
    private const string Healthy = "0 see a b, 2 see a b";
    private const string BreakWithoutASymptom = $"{Healthy}, 3 start break a";
    private const string Outage = $"{BreakWithoutASymptom}, 4 see a!silent b";

    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("reports-");

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("ended", "Healthy", Outage, true)]
    [InlineData("ended", "TooLong", Outage, false)]
    [InlineData("ended", "TooLong", Healthy, true)]
    [InlineData("stopped", "Stopped", Outage, false)]
    [InlineData("stopped", "Stopped", "0 see a!silent b", false)]
    [InlineData("stopped", "Stopped", Healthy, true)]
    public async Task StoredReport_ShowsItsCause_OnceItsOutageIsKnownToBeOver(string status, string reason, string now, bool isShown)
    {
        var store = new ReportStore(new ReportFiles(folder.FullName), 1, TimeProvider.System, NullLogger<ReportStore>.Instance);
        var stored = Samples.Report(second: -600) with { Status = status, EndReason = Enum.Parse<EndReason>(reason) };
        await store.SaveAsync(stored, Ct);
        var shelf = CreateShelf(Play(now), store);

        var (listed, found) = (Assert.Single(await shelf.ListAsync(Ct)), await shelf.FindAsync(stored.Id, Ct));

        Assert.Equal((isShown, isShown), (listed.Cause == stored.Cause, found!.Cause == stored.Cause));
    }

    [Theory]
    [InlineData(BreakWithoutASymptom, false)]
    [InlineData(Outage, true)]
    public async Task CurrentRun_IsServedOnlyOnceItHasASymptom_AndWithoutItsCause(string script, bool isServed)
    {
        var runs = Play(script);
        var shelf = CreateShelf(runs, new(storage: null, 1, TimeProvider.System, NullLogger<ReportStore>.Instance));

        Report?[] reports =
        [
            await shelf.CurrentAsync(Ct), await shelf.FindAsync(runs.Current!.Run.Id, Ct),
            await shelf.ReadNewestFirstAsync(_ => true, Ct).SingleOrDefaultAsync(Ct),
        ];

        Assert.All(reports, report => Assert.Equal((isServed, null), (report is not null, report?.By)));
    }

    public void Dispose() => folder.Delete(recursive: true);

    private RunBook Play(string script)
    {
        var (runs, clusters) = (Create<RunBook>(), new Dictionary<string, ClusterDiagnosis>());
        foreach (var line in script.Split(", "))
        {
            runs.Step(RunPlay.Input(line.Split(' '), clusters), []);
        }
        return runs;
    }

    private ReportShelf CreateShelf(RunBook runs, ReportStore store)
    {
        var story = Create<HiddenStory>(new CauseOptions { Hidden = true });
        var builder = Create<DemoApp.Features.Reports.Figures.ReportBuilder>(new TestClock(RunPlay.Zero.AddSeconds(10)));
        return Create<ReportShelf>(runs, Create<ReportWriter>(runs, builder, store), store, story).For(caller: null);
    }

    private T Create<T>(params object[] arguments) => ActivatorUtilities.CreateInstance<T>(program.Services, arguments);
}
