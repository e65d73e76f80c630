using DemoApp.Tester.Clients;
using DemoApp.Tester.Proxy;
using DemoApp.Tester.Verdicts;

namespace DemoApp.Tester;

/// <summary>Plays one scenario at the first cluster's address, and watches the application until there is a verdict.</summary>
internal sealed class ScenarioRunner(TestLab lab, Application application)
{
    private const string NoPacketDrop = "The connections only stopped answering, so TCP-level timeouts could not take effect. "
        + "To drop packets, the test needs Linux, and on newer kernels root or CAP_NET_ADMIN.";

    private AppTestOptions Options => lab.Options;

    private TimeSpan Now => lab.Log.Now;

    private bool HasExited => application.Process?.ExitCode is not null;

    /// <exception cref="AppTestException">The server or the check cannot be run.</exception>
    public async Task<ScenarioResult> RunAsync(Scenario scenario, Baseline baseline, CancellationToken ct)
    {
        if (FindGaps(scenario, baseline) is [_, ..] gaps)
        {
            return new(scenario, null) { Gaps = gaps };
        }
        if (scenario == Scenario.ColdStart)
        {
            baseline = baseline.ForNewProcess();
            await StartColdAsync(ct);
        }

        var beganAt = Now;
        var returnedAt = await PlayAsync(scenario, ct);
        Observation seen = null!;
        await lab.WaitAsync(() => (seen = Observe(scenario, baseline, beganAt, returnedAt)).IsComplete, TimeSpan.FromDays(1), ct);
        var result = ScenarioResult.Judge(seen);
        result = result with { Remarks = [.. result.Remarks, .. await DescribeAsync(seen)] };

        // The check sees the connections that the application is left with, and needs an address that answers.
        if (lab.First.Mode == ProxyMode.Silent)
        {
            await lab.First.SetModeAsync(ProxyMode.Serving, ct);
        }
        result = Options.Check is { } check ? await CheckAsync(check, result, ct) : result;
        await lab.First.SetModeAsync(ProxyMode.Serving, ct);
        return result;
    }

    /// <summary>
    /// Whether the application still does all that was learned, and only in the first cluster, where the next fault will be.
    /// </summary>
    public async Task<bool> CanGoOnAsync(Baseline baseline, CancellationToken ct)
    {
        application.StartLoad();
        var previousEnd = Now;
        var window = (1.5 * Expectation.MinStreak)
            + (2 * baseline.Expectations.Select(one => one.ConfirmationTime).DefaultIfEmpty().Max());
        return await lab.WaitAsync(() => HasExited || Works(Now - window), Options.BackWithin, ct) && !HasExited;

        bool Works(TimeSpan since) => Observe(Scenario.NodeFailure, baseline, since, since) is { BackAfter: not null } seen
            && !seen.Requests.Any(request => request.EndedAt is null && request.StartedAt < previousEnd)
            && !seen.Exchanges.Any(one => one.Cluster > 0 && !(one.EndedAt < Now - Expectation.MinStreak)
                && baseline.Expectations.Any(expected => expected.Matches(one)));
    }

    private string[] FindGaps(Scenario scenario, Baseline baseline) => baseline.Expectations is [] ? ScenarioResult.DescribeGaps(baseline)
        : scenario == Scenario.ReadOnly && !lab.First.Scripts.KnowsWrites
            ? [$"COMMAND is not allowed on {lab.Server.Name}, so the test cannot tell which commands write."] : [];

    /// <summary>A refused connection leaves no trace, so the address accepts the first one. The fault counts from then.</summary>
    private async Task StartColdAsync(CancellationToken ct)
    {
        await application.DisposeAsync();
        await lab.First.SetModeAsync(ProxyMode.Silent, ct);
        await application.StartAsync(ct);
        application.StartLoad();
        if (!await lab.WaitAsync(() => HasExited || lab.First.AcceptedAt > application.StartedAt, Options.StartTimeout, ct))
        {
            throw new AppTestException(
                $"After its restart, the application did not connect within {ScenarioResult.Format(Options.StartTimeout)}.");
        }
    }

    /// <returns>The time from which the application could use a database again.</returns>
    private async Task<TimeSpan> PlayAsync(Scenario scenario, CancellationToken ct)
    {
        TimeSpan? hitAt = null;
        foreach (var (mode, duration) in scenario.Steps(Options))
        {
            await lab.First.SetModeAsync(mode, ct);
            hitAt ??= Now;
            if (scenario.FlushesScripts)
            {
                lab.First.Scripts.Flush();
            }
            var restarted = scenario == Scenario.Restart && mode == ProxyMode.Refusing ? lab.Server.RestartAsync(ct) : Task.CompletedTask;
            await Task.WhenAll(restarted, lab.WaitAsync(() => HasExited, duration, ct));
        }
        if (scenario.IsPermanent)
        {
            return hitAt!.Value;
        }
        await lab.First.SetModeAsync(ProxyMode.Serving, ct);
        return lab.First.History[^1].At;
    }

    private Observation Observe(Scenario scenario, Baseline baseline, TimeSpan beganAt, TimeSpan returnedAt)
    {
        var since = new[] { beganAt - Observation.LeadIn, application.StartedAt }.Max();
        var (exchanges, requests) = (lab.Log.Read(since), application.ReadRequests(since));
        return new(scenario, Options, baseline, beganAt, returnedAt, Now, exchanges, requests)
        {
            Modes = [.. lab.First.History.Where(step => step.At >= beganAt)],
            Library = ClientLibrary.Find(lab.Log.Library),
            ExitCode = application.Process?.ExitCode,
        };
    }

    private async Task<string[]> DescribeAsync(Observation seen) => seen switch
    {
        { ExitCode: not null } => await application.Process!.DescribeOutputAsync(),
        _ when seen.Scenario == Scenario.DeadConnections && !lab.First.DropsPackets => [NoPacketDrop],
        _ when seen.Scenario == Scenario.Failover && !lab.Server.IsReplicated =>
            [$"Both addresses lead to {lab.Server.Name}, so replication was not tested."],
        _ => [],
    };

    private async Task<ScenarioResult> CheckAsync(string check, ScenarioResult result, CancellationToken ct)
    {
        await application.StopLoadAsync(Options.MaxWait);
        await using var process = lab.Start(OperatingSystem.IsWindows() ? [check] : ["/bin/sh", "-c", check], result.Scenario);
        await lab.WaitAsync(() => process.ExitCode is not null, Options.StartTimeout, ct);
        var output = process.ExitCode is 0 ? [] : await process.DescribeOutputAsync("The check's");
        var failure = process.ExitCode switch
        {
            0 => null,
            null => $"The check did not end within {ScenarioResult.Format(Options.StartTimeout)}.",
            // A shell exits with these if it cannot run the command, which says nothing about the application.
            126 or 127 => throw new AppTestException(string.Join('\n', ["--check cannot be run.", .. output])),
            var code => $"The check exited with code {code}.",
        };
        return failure is null ? result
            : result with { Failures = [.. result.Failures, failure], Remarks = [.. result.Remarks, .. output] };
    }
}
