using System.Net;
using DemoApp.Tester.Output;
using DemoApp.Tester.Proxy;
using DemoApp.Tester.Sentinel;
using DemoApp.Tester.Verdicts;

namespace DemoApp.Tester;

/// <summary>Learns what the application does, and plays each scenario. It restarts an application that has not recovered.</summary>
internal sealed class AppTest(TestLab lab, TestReport report, TextWriter output)
{
    private AppTestOptions Options => lab.Options;

    /// <summary>Adds the results to the report, or why the rest could not be run.</summary>
    public async Task RunAsync(CancellationToken ct)
    {
        await using var application = new Application(lab);
        try
        {
            await StartAsync(application, ct);
            await RunScenariosAsync(application, ct);
        }
        catch (AppTestException e) when (!ct.IsCancellationRequested)
        {
            report.Error = string.Join('\n', [e.Message, .. application.Process is { } process ? await process.DescribeOutputAsync() : []]);
        }
    }

    private async Task StartAsync(Application application, CancellationToken ct)
    {
        if (!IPAddress.IsLoopback(Options.Listen))
        {
            var who = Options.Redis?.Password is null ? "anybody" : "anybody with its password";
            var addresses = string.Join(" or ", lab.Proxies.Select(proxy => $"{Options.Listen}:{proxy.Port}"));
            output.WriteLine($"Warning: {who} who can reach {addresses} can run any command on {lab.Server.Name}.");
        }
        if (Options.Attaches)
        {
            var what = Options.UsesSentinel ? $"ask for the master {SentinelGroup.MasterName}" : "use Redis";
            var trust = Options.UsesTls ? $", with the certificate authority in {lab.Variables[TlsTrust.FileVariable]}" : "";
            output.WriteLine($"Waiting for the application to {what} at {Options.Listen}:{lab.Port}{trust}");
            return;
        }
        output.WriteLine($"Starting {string.Join(' ', Options.Command)}");
        await application.StartAsync(ct);
    }

    private async Task RunScenariosAsync(Application application, CancellationToken ct)
    {
        var (learner, runner) = (new Learner(lab, application, output), new ScenarioRunner(lab, application));
        var baseline = report.Baseline = await learner.LearnAsync(ct);
        report.Remarks.AddRange(learner.DescribeProbes());
        TextReport.WriteBaseline(report, output);

        Observation? last = null;
        foreach (var (index, scenario) in Options.Scenarios.Index())
        {
            var gaps = runner.FindGaps(scenario, baseline);
            if (gaps is [] && last is not null && !scenario.StartsApplication && !await runner.WaitForRecoveryAsync(last, ct))
            {
                if (Options.Attaches)
                {
                    gaps = [$"The application has not recovered from {last.Scenario.Name}. Restart it, and run this scenario alone."];
                }
                else
                {
                    await RestartAsync(application, ct);
                    baseline = await learner.WaitForSameWorkAsync(baseline, ct);
                }
            }
            output.WriteLine($"[{index + 1}/{Options.Scenarios.Count}] {scenario.Name}: {scenario.Description}");
            var result = gaps is [] ? await runner.RunAsync(scenario, baseline, ct) : new(scenario, null) { Gaps = gaps };
            learner.CheckRefusals();
            // Ctrl-C in a terminal also ends the application, which is no failure of its own.
            ct.ThrowIfCancellationRequested();
            report.Results.Add(result);
            if (result.Seen is { } seen)
            {
                (last, baseline) = (seen, GapRules.Remember(baseline, seen));
            }
        }
    }

    private async Task RestartAsync(Application application, CancellationToken ct)
    {
        var exit = application.ExitCode is { } code ? $"It exited with code {code}. " : "";
        output.WriteLine($"{exit}Restarting it for the next scenario");
        await application.DisposeAsync();
        await application.StartAsync(ct);
    }
}
