using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;
using DemoApp.Tester.Output;
using DemoApp.Tester.Verdicts;
using Xunit;

namespace DemoApp.Tester.Tests.Generated;

/// <summary>Holds the verdicts against the truth of generated applications.</summary>
public sealed class GeneratedAppTests
{
    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web) { Converters = { new JsonStringEnumConverter() } };

    [Fact]
    public void Simulated_NoDefectiveOnePasses_AndNoSoundOneFails()
    {
        var count = Seeds.Count(few: 300, many: 2000, "APPLICATIONS");

        var runs = Enumerable.Range(0, count).Select(GeneratedApp.Create)
            .Select(app => (App: app, Result: SimulatedTest.Run(app) with { Seen = null })).ToList();

        foreach (var ((isSound, verdict), total) in runs.CountBy(run => (run.App.IsSound, run.Result.Verdict)).OrderBy(kind => kind.Key))
        {
            TestContext.Current.TestOutputHelper!.WriteLine($"{(isSound ? "sound" : "defective")}, {verdict}: {total}");
        }
        var wrong = runs.FindAll(run => IsWrong(run.App, run.Result.Verdict)).ConvertAll(run => Describe(run.App, run.Result));
        Assert.True(wrong is [], $"{wrong.Count} are wrong:\n{string.Join('\n', wrong.Take(10))}");
        var sound = runs.FindAll(run => run.App.IsSound);
        Assert.InRange(sound.Count(run => run.Result.Verdict == Verdict.NotJudged), 0, sound.Count / 20);
    }

    /// <summary>
    /// The sample has the first sound and the first defective application beside a URL for each way of fetching. The sound ones that
    /// block get a shuffled list of scenarios, and each verdict must be that of the scenario alone.
    /// </summary>
    [Fact]
    [FullTier("It judges real processes through faults of real length.")]
    public async Task Real_GetsTheVerdictOfItsSimulation()
    {
        var first = int.Parse(Environment.GetEnvironmentVariable("FIRST_SEED") ?? "0", CultureInfo.InvariantCulture);
        var sample = Enumerable.Range(first, 500).Select(GeneratedApp.CreateQueue).Where(app => app.HasUrl)
            .DistinctBy(app => (app.Fetch, app.IsSound))
            .Select(app => app is { IsSound: true, Blocks: true } ? app with { WearsOut = true } : app);

        var runs = await Task.WhenAll(sample.Select(async app => (App: app, Real: await RunAsync(app))));

        Assert.All(runs, run => Assert.All(run.Real, result =>
        {
            var alone = run.App with { Scenario = result.Scenario.Name };
            Assert.True(result.Verdict == SimulatedTest.Run(alone).Verdict, Describe(alone, result));
        }));
    }

    internal static bool IsWrong(GeneratedApp app, Verdict verdict) => verdict == (app.IsSound ? Verdict.Failed : Verdict.Passed);

    internal static string Describe(GeneratedApp app, ScenarioResult result) => string.Join(
        "\n  ", [$"{app}", $"{result.Verdict}: {result.Summary}", .. result.Failures, .. result.Details, .. result.Doubts]);

    private static async Task<List<ScenarioResult>> RunAsync(GeneratedApp app)
    {
        var (port, ct) = (FreePort.Next(), TestContext.Current.CancellationToken);
        string[] command =
            [CondaTools.Find("python3"), RealLab.GetSourcePath("../libraries/generated.py"), JsonSerializer.Serialize(app, Json)];
        var options = app.GetOptions(command, port);
        if (app.WearsOut)
        {
            Scenario[] shuffled = [.. Scenario.All.Where(scenario => scenario.Name is "outage" or "node-failure").Union(options.Scenarios)];
            new Random(app.Seed).Shuffle(shuffled);
            options = options with { Scenarios = shuffled };
        }
        var report = new TestReport(options, default);
        await RealLab.UseAsync(report.Options, port, lab => new AppTest(lab, report, TextWriter.Null).RunAsync(ct), ct);
        Assert.True(report.Error is null, $"{app}\n{report.Error}");
        return report.Results;
    }
}
