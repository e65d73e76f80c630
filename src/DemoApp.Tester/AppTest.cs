using DemoApp.Tester.Learning;
using DemoApp.Tester.Output;
using DemoApp.Tester.Processes;
using DemoApp.Tester.Proxy;
using DemoApp.Tester.Verdicts;

namespace DemoApp.Tester;

/// <summary>Learns what the application does, and plays each scenario.</summary>
internal sealed class AppTest(TestLab lab, TestReport report, TextWriter output)
{
    private static readonly TimeSpan GuardInterval = TimeSpan.FromSeconds(1);

    private AppTestOptions Options => lab.Options;

    /// <summary>Adds the results to the report, or why the rest could not be run.</summary>
    public async Task RunAsync(CancellationToken ct)
    {
        await using var application = new Application(lab, output);
        try
        {
            await StartAsync(application, ct);
            await RunGuardedAsync(application, ct);
        }
        catch (AppTestException e) when (!ct.IsCancellationRequested)
        {
            report.Error = string.Join('\n', [e.Message, .. await application.DescribeOutputAsync()]);
        }
    }

    private async Task StartAsync(Application application, CancellationToken ct)
    {
        // A check that would replace the address is refused now, and not after the first scenario.
        foreach (var check in new[] { Options.Check, Options.CheckDuring }.OfType<string>())
        {
            _ = lab.GetEnvironment(StartInfo.ForShell(check));
        }
        if (Options.Attaches)
        {
            var what = Options.UsesSentinel ? $"ask for the master {Options.MasterName}" : "use Redis";
            var trust = Options.UsesTls ? $", with the certificate authority in {lab.Variables[TlsTrust.FileVariable]}" : "";
            output.WriteLine($"Waiting for the application to {what} at {Options.Listen}:{lab.Port}{trust}");
            return;
        }
        foreach (var (worker, environment) in lab.GetEnvironments())
        {
            var what = worker == 0 ? Options.CommandText : $"worker {worker}: {Options.WorkerTexts.ElementAt(worker - 1)}";
            output.WriteLine($"Starting {what}");
            report.Variables[worker] = [.. environment.Describe()];
            Array.ForEach(report.Variables[worker], line => output.WriteLine($"  {line}"));
        }
        await application.StartAsync(ct);
    }

    /// <summary>Runs the scenarios, and breaks them off as soon as the application is connected to another Redis.</summary>
    private async Task RunGuardedAsync(Application application, CancellationToken ct)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(ct);
        Task[] tasks = [GuardAsync(application, stop.Token), RunScenariosAsync(application, stop.Token)];
        var first = await Task.WhenAny(tasks);
        await stop.CancelAsync();
        await Task.WhenAll(tasks).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await first;
    }

    private async Task GuardAsync(Application application, CancellationToken ct)
    {
        while (true)
        {
            await Task.Delay(GuardInterval, lab.Time, ct);
            application.CheckConnections();
        }
    }

    private async Task RunScenariosAsync(Application application, CancellationToken ct)
    {
        var (learner, runner) = (new Learner(lab, application, output), new ScenarioRunner(lab, application));
        var baseline = report.Baseline = await learner.LearnAsync(ct);
        report.Costs.AddRange(learner.DescribeStart(baseline));
        TextReport.WriteBaseline(report, output);

        // The test cannot take a seed back from the user's server, and the command may refuse to seed twice.
        var keepsProcesses = Options.Attaches || (!lab.OwnsServer && learner.HasSeeded);
        var maySeedOnlyOnce = !keepsProcesses && learner.HasSeeded;
        Observation? last = null;
        foreach (var (index, scenario) in Options.Scenarios.Index())
        {
            output.WriteLine($"[{index + 1}/{Options.Scenarios.Count}] {scenario.Name}: {scenario.Description}");
            var result = await RunScenarioAsync(scenario);
            learner.CheckRefusals();
            // Ctrl-C in a terminal also ends the application, which is no failure of its own.
            ct.ThrowIfCancellationRequested();
            report.Results.Add(result);
            last = result.Seen ?? last;
        }

        async Task<ScenarioResult> RunScenarioAsync(Scenario scenario)
        {
            if (runner.FindGaps(scenario, baseline) is [_, ..] gaps)
            {
                return new(scenario, null) { Remarks = gaps };
            }
            if (maySeedOnlyOnce && (last is not null || scenario.StartsApplication))
            {
                maySeedOnlyOnce = false;
                var restarted = last?.Scenario.LosesData == true ? null : await TryKeepingDataAsync(application, learner, baseline, ct);
                if (restarted is not null && !scenario.StartsApplication)
                {
                    return await runner.RunAsync(scenario, restarted, ct);
                }
            }

            if (last is null || scenario.StartsApplication)
            {
                return await runner.RunAsync(scenario, baseline, ct);
            }
            if (keepsProcesses)
            {
                var result = await RunWithoutRestartAsync(runner, scenario, last, ct);
                if (Options.Attaches || result.Verdict == Verdict.Passed)
                {
                    return result;
                }
                output.WriteLine("  That did not pass, perhaps because of an earlier scenario");
            }
            // A fault leaves traces in a client, such as a grown pool, a longer retry delay or another order of its servers.
            await application.PrepareRestartAsync(ct);
            await application.StartAsync(ct);
            return await runner.RunAsync(scenario, await learner.WaitForSameWorkAsync(baseline, ct), ct);
        }
    }

    /// <summary>
    /// Finds out what the application's later starts need. One that seeds only once, as a migration does, needs its data. One that seeds at
    /// each start, or refuses to start beside its data, needs an empty Redis.
    /// </summary>
    /// <returns>What is expected of the new process, or null if it needs an empty Redis.</returns>
    private async Task<Baseline?> TryKeepingDataAsync(Application application, Learner learner, Baseline baseline, CancellationToken ct)
    {
        application.KeepsData = true;
        await application.PrepareRestartAsync(ct);
        await application.StartAsync(ct);
        try
        {
            var restarted = await learner.WaitForSameWorkAsync(baseline, ct);
            if (learner.MissingSeed is { } seed)
            {
                output.WriteLine($"  It sends {seed} only at its first start, so Redis keeps its data between the scenarios");
                return restarted;
            }
        }
        catch (AppTestException) when (!ct.IsCancellationRequested)
        {
            output.WriteLine("  It does not start beside the data of its first start");
        }

        application.KeepsData = false;
        return null;
    }

    private async Task<ScenarioResult> RunWithoutRestartAsync(
        ScenarioRunner runner, Scenario scenario, Observation last, CancellationToken ct)
    {
        output.WriteLine($"  The application is not restarted. Waiting for it to recover from {last.Scenario.Name}");
        if (await runner.WaitForRecoveryAsync(last, ct))
        {
            return await runner.RunAsync(scenario, last.Baseline, ct);
        }
        var doubt = new Doubt($"The application has not recovered from {last.Scenario.Name}.", "Restart it, and run this scenario alone.");
        return new(scenario, null) { Remarks = [doubt] };
    }
}
