using DemoApp.Tester.Output;
using DemoApp.Tester.Tests.Generated;
using DemoApp.Tester.Verdicts;
using Xunit;

namespace DemoApp.Tester.Tests;

/// <summary>Compares the terminal's text with the files in the folder Output. Simulated applications repeat their figures.</summary>
public sealed class TextReportTests
{
    private static readonly GeneratedApp Service =
        new(1, "outage", Fetch.Blocking, HasUrl: true, HasId: true, Defect.None) { Wait = 1, JobTime = 0.01, RetryDelay = 0.5 };

    private static readonly GeneratedApp Worker = Service with { HasUrl = false, HasId = false };

    private static readonly string[] NodeCrash =
    [
        "node:events:502", "      throw er; // Unhandled 'error' event", "Error: read ECONNRESET",
        "Emitted 'error' event on Class instance at:",
    ];

    [Fact]
    public void SoundService_Passes() => Check("sound-service", Play(Service));

    [Fact]
    public void Defects_FailWithAdvice() => Check(
        "defects",
        SimulatedTest.Run(Service with { Defect = Defect.Drops }),
        SimulatedTest.Run(Service with { Scenario = "node-failure", Defect = Defect.Exits }),
        SimulatedTest.Run(Service with { Scenario = "dead-connections", Defect = Defect.Hangs }));

    [Fact]
    public void Doubts_AreNotJudged_AndSayWhatToAdd() => Check(
        "doubts",
        SimulatedTest.Run(Service with { HasId = false, Defect = Defect.Drops }),
        SimulatedTest.Run(Service with { Scenario = "node-failure", Defect = Defect.NeverStarts }));

    [Fact]
    public void Producer_WithNoWorker_Passes_AndTheVerdictNamesTheFlag() =>
        Check("no-worker", SimulatedTest.Run(Service with { Shape = Shape.Producer }));

    [Fact]
    public void WaitThatWasNotMeasured_WithoutMaxWait_PassesAndSaysSoLast() => Check("waits-not-judged", Play(Worker));

    [Fact]
    public void WaitThatWasNotMeasured_WithMaxWait_IsNotJudged() => Check("max-wait-not-measured", [.. Play(Worker).Select(WithMaxWait)]);

    [Fact]
    public void WaitThatWasMeasured_WithMaxWait_Passes() =>
        Assert.All(Play(Service).Select(WithMaxWait), result => Assert.Equal(Verdict.Passed, result.Verdict));

    [Fact]
    public void NodeService_WithoutAnErrorListener_IsToldSo_AndShowsEachStackOnce()
    {
        var page = Service with { Shape = Shape.Cache, HasId = false };

        Check("crash", [.. Play(page).Zip([NodeCrash, NodeCrash, ["TypeError: cart is undefined"]], Crash)]);
    }

    [Fact]
    public void Error_FollowsTheResultsSoFar() => Check("interrupted", [SimulatedTest.Run(Service)], "Interrupted.");

    private static ScenarioResult[] Play(GeneratedApp app) =>
        [.. Scenario.GetDefaults(withSentinel: false).Select(scenario => SimulatedTest.Run(app with { Scenario = scenario.Name }))];

    private static ScenarioResult WithMaxWait(ScenarioResult result) =>
        Decide(result.Seen! with { Options = result.Seen.Options with { IsMaxWaitGiven = true } });

    private static ScenarioResult Crash(ScenarioResult result, string[] output) =>
        Decide(result.Seen! with { ExitCode = 1, LastOutput = output });

    private static ScenarioResult Decide(Observation seen) => new Judge(new(seen)).Decide();

    private static void Check(string name, params ScenarioResult[] results) => Check(name, results, error: null);

    private static void Check(string name, ScenarioResult[] results, string? error)
    {
        var first = results[0].Seen!;
        var report = new TestReport(first.Options, default) { Baseline = first.Baseline, Error = error };
        report.Results.AddRange(results);
        using var output = new StringWriter();

        TextReport.WriteBaseline(report, output);
        TextReport.WriteResults(report, output, output);

        Approved.Check($"Output/{name}.txt", $"{output}(exit code {report.ExitCode})");
    }
}
