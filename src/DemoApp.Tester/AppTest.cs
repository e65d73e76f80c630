using DemoApp.Tester.Output;
using DemoApp.Tester.Verdicts;

namespace DemoApp.Tester;

/// <summary>Starts the application and plays each scenario. It restarts the application where one has left it changed.</summary>
internal sealed class AppTest(TestLab lab, TestReport report, TextWriter output)
{
    /// <summary>Adds the results to the report, or why the rest could not be run.</summary>
    public async Task RunAsync(CancellationToken ct)
    {
        await using var application = new Application(lab);
        try
        {
            await RunScenariosAsync(application, ct);
        }
        catch (AppTestException e) when (!ct.IsCancellationRequested)
        {
            report.Error = string.Join('\n', [e.Message, .. application.Process is { } process ? await process.DescribeOutputAsync() : []]);
        }
    }

    private async Task RunScenariosAsync(Application application, CancellationToken ct)
    {
        var (learner, runner, scenarios) = (new Learner(lab, application), new ScenarioRunner(lab, application), lab.Options.Scenarios);
        output.WriteLine($"Starting {string.Join(' ', lab.Options.Command)}");
        await application.StartAsync(ct);
        var baseline = report.Baseline = await learner.LearnAsync(null, ct);
        report.Remarks.AddRange(learner.DescribeErrors());
        TextReport.WriteBaseline(report, output);

        foreach (var (index, scenario) in scenarios.Index())
        {
            if (scenario != Scenario.ColdStart && report.Results is [.., { Seen: { } last }] && await NeedsRestartAsync(last))
            {
                var exit = application.Process?.ExitCode is { } code ? $"It exited with code {code}. " : "";
                output.WriteLine($"{exit}Restarting it for the next scenario");
                await application.DisposeAsync();
                await application.StartAsync(ct);
                baseline = await learner.LearnAsync(baseline, ct);
            }
            output.WriteLine($"[{index + 1}/{scenarios.Count}] {scenario.Name}: {scenario.Description}");
            var result = await runner.RunAsync(scenario, baseline, ct);
            learner.CheckRefusals();
            // Ctrl-C in a terminal also ends the application, which is no failure of its own.
            ct.ThrowIfCancellationRequested();
            report.Results.Add(result);
        }

        // After a cold start, the names that contain a process's id are no longer those that were learned.
        async Task<bool> NeedsRestartAsync(Observation last) => last is not { BackAfter: not null, ExitCode: null }
            || last.Scenario == Scenario.ColdStart || !await runner.CanGoOnAsync(baseline, ct);
    }
}
