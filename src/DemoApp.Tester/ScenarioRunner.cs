using DemoApp.Tester.Clients;
using DemoApp.Tester.Learning;
using DemoApp.Tester.Proxy;
using DemoApp.Tester.ReadBack;
using DemoApp.Tester.Requests;
using DemoApp.Tester.Sentinel;
using DemoApp.Tester.Verdicts;

namespace DemoApp.Tester;

/// <summary>Plays one scenario at the address that the faults hit, and watches the application until there is a verdict.</summary>
internal sealed class ScenarioRunner(TestLab lab, Application application)
{
    private static readonly Cost NoPacketDrop = new(
        "The connections only stopped answering, so TCP-level timeouts could not take effect. "
        + "To drop packets, the test needs Linux, and on newer kernels root or CAP_NET_ADMIN.");

    /// <summary>How long the requests run before a fault, if they were paused.</summary>
    public static readonly TimeSpan RunUp = TimeSpan.FromMilliseconds(400);

    /// <summary>How long the first Sentinel is silent before the master goes down.</summary>
    private static readonly TimeSpan SentinelLead = TimeSpan.FromSeconds(1);

    private AppTestOptions Options => lab.Options;

    private TimeSpan Now => lab.Log.Now;

    private bool HasExited => application.ExitCode is not null;

    /// <summary>Returns why playing the scenario would show nothing.</summary>
    public Doubt[] FindGaps(Scenario scenario, Baseline baseline)
    {
        if (baseline.Expectations is [])
        {
            return [.. GapRules.FindUrlsWithoutRedis(baseline)];
        }
        var refusesByFlag = scenario.Steps(Options).Any(step => step.Mode is ProxyMode.ReadOnly or ProxyMode.OutOfMemory);
        if (refusesByFlag && !lab.First.Scripts.Flags.AreKnown)
        {
            var observed = $"COMMAND is not allowed on {lab.Server.Name}, so the test cannot tell which commands to refuse.";
            return [new(observed, "Allow COMMAND for that user, or use --server.")];
        }
        if (Options.Attaches && (scenario.StartsApplication || scenario.NeedsSecondCluster))
        {
            var need = scenario.StartsApplication ? "start the application" : "give the application a second address";
            return [new($"The test must {need} for this.", "Put its command after --.")];
        }
        return [];
    }

    /// <exception cref="AppTestException">The server or a check cannot be run.</exception>
    public async Task<ScenarioResult> RunAsync(Scenario scenario, Baseline baseline, CancellationToken ct)
    {
        if (scenario.StartsApplication)
        {
            baseline = baseline.ForNewProcess([]);
            await StartColdAsync(ct);
        }
        if (lab.Sentinel is { } group && !await group.HealAsync(ct))
        {
            var doubt = new Doubt("The Sentinels did not agree on a healthy master and replica.", "Run this scenario alone.");
            return new(scenario, null) { Remarks = [doubt] };
        }
        // A request of the run-up may still be waiting when the fault begins, so a stall in the run-up counts too.
        using var stalls = new StallMonitor(lab.Log, lab.Time);
        lab.First.StallMonitor = stalls;
        var processes = await FindLastingProcessesAsync(baseline, ct);
        lab.First.HangUpAfter = scenario.FailsOver
            ? null : WaitRules.FindHangUpDelay(Options, baseline, ClientLibrary.Find(lab.Log.Library));

        var beganAt = Now;
        var (returnedAt, failover, checkDuring) = await PlayAsync(scenario, stalls, ct);
        var observer = new Observer(lab, application, scenario, baseline, beganAt, returnedAt)
        {
            Failover = failover,
            StallMonitor = stalls,
        };
        var seen = await WatchAndReadBackAsync(observer, ct);
        seen = seen with { HasLostProcess = processes.Count > 0 && !processes.IsSubsetOf(application.Process!.FindFamily()) };
        if (seen.ExitCode is not null)
        {
            seen = seen with { LastOutput = await application.Process!.ReadOutputAsync() };
        }
        if (FindSentinelTrouble(seen) is { } trouble)
        {
            return stalls.AddTo(new(scenario, seen) { Summary = "not as planned", Remarks = [trouble] });
        }
        var rules = new StallRules(seen);
        var result = rules.Decide();
        var costs = FindCosts(seen);

        // The check sees the connections that the application is left with, and needs an address that answers.
        if (lab.First.Mode == ProxyMode.Silent)
        {
            await lab.First.SetModeAsync(ProxyMode.Serving, ct);
        }
        (result, var checkAfter) = await CheckAsync(result, rules.PassesWithoutStalls, stalls, ct);
        if (!scenario.FailsOver)
        {
            await lab.First.SetModeAsync(ProxyMode.Serving, ct);
        }
        var exits = WorkerExit.Describe(application.WorkerExits.Where(exit => exit.At >= beganAt), Options);
        return stalls.AddTo(result with
        {
            Failures = [.. result.Failures, .. checkDuring.Failures, .. checkAfter.Failures],
            FailureNotes = [.. result.FailureNotes, .. checkDuring.Output, .. checkAfter.Output],
            Remarks = [.. result.Remarks, .. costs, .. exits],
        });
    }

    /// <returns>Whether an application that keeps running is ready for another fault.</returns>
    public async Task<bool> WaitForRecoveryAsync(Observation last, CancellationToken ct)
    {
        await (lab.Sentinel?.HealAsync(ct) ?? Task.CompletedTask);
        application.Load.Start();
        var (observer, endedAt) = (new Observer(lab, application, last.Scenario, last.Baseline, last.BeganAt, last.ReturnedAt), Now);
        var timeout = Options.BackWithin + RecoveryRules.GetWindow(last.Baseline);
        return await lab.WaitAsync(() => RecoveryRules.HasRecovered(observer.Observe(), endedAt), timeout, ct);
    }

    /// <summary>While an id is missing, the watch goes on, because the application may yet put it back.</summary>
    private async Task<Observation> WatchAndReadBackAsync(Observer observer, CancellationToken ct)
    {
        Reading? last = null;
        while (true)
        {
            var seen = await observer.WatchAsync(status => new Judge(status).IsComplete, ct);
            var master = seen.Failover is null ? lab.Sentinel?.Server : lab.Sentinel!.Replica;
            var reader = new KeyReader(lab, master ?? lab.Server, seen.Scenario.NeedsSecondCluster ? 1 : 0);
            var owed = new OwedIds(seen);
            var reading = await reader.ReadAsync(owed.Filter, ct);
            seen = seen with { Reading = reading.Confirm(last) };
            if (new ReadBackRules(seen).IsFinal(isRepeated: last is not null))
            {
                // An application that is not restarted must not be blamed for these again.
                lab.Log.Placements.Forget(lab.Log.Placements.Read(Now).Where(owed.IsLostToFault).Concat(seen.Reading.Missing));
                return seen;
            }
            last = reading;
            await Task.Delay(RequestPause.Aftermath, lab.Time, ct);
        }
    }

    /// <summary>A refused connection leaves no trace, so the address accepts the first one. The fault counts from then.</summary>
    private async Task StartColdAsync(CancellationToken ct)
    {
        await application.PrepareRestartAsync(ct);
        await lab.First.SetModeAsync(ProxyMode.Silent, ct);
        await application.StartAsync(ct);
        application.Load.Start();
        if (!await lab.WaitAsync(() => HasExited || lab.First.AcceptedAt > application.StartedAt, Options.StartTimeout, ct))
        {
            throw new AppTestException(
                $"After its restart, the application did not connect within {Wording.Format(Options.StartTimeout)}.");
        }
    }

    /// <returns>The time from which the application could use a database again, and the result of <c>--check-during</c>.</returns>
    private async Task<(TimeSpan ReturnedAt, Failover? Failover, CheckResult Check)> PlayAsync(
        Scenario scenario, StallMonitor stalls, CancellationToken ct)
    {
        if (scenario.HangsSentinel)
        {
            await lab.Proxies[0].SetModeAsync(ProxyMode.Hung, ct);
            await Task.Delay(SentinelLead, lab.Time, ct);
        }
        var steps = scenario.GetSteps(Options, ClientLibrary.Find(lab.Log.Library));
        await lab.First.SetModeAsync(steps[0].Mode, ct);
        var hitAt = Now;
        if (scenario.FlushesScripts)
        {
            lab.First.Scripts.Flush();
        }
        var check = new CheckCommand(Options.CheckDuring, "--check-during", "The check during the fault")
            .RunAsync(lab, scenario, stalls, ct);
        var failover = scenario.FailsOver ? await lab.Sentinel!.WaitForFailoverAsync(hitAt, scenario.IsSwitchover, ct) : null;
        await Task.WhenAll(PlayStepsAsync(), check);
        if (scenario.CountsFromLastStep)
        {
            return (lab.First.History[^1].At, null, await check);
        }
        if (scenario.IsPermanent)
        {
            return (failover?.SwitchedAt ?? hitAt, failover, await check);
        }
        await lab.First.SetModeAsync(ProxyMode.Serving, ct);
        return (lab.First.History[^1].At, null, await check);

        // The steps last in run time. Otherwise a stall would shorten the fault until a call without a timeout stays within the limit.
        async Task PlayStepsAsync()
        {
            var restart = scenario.RestartsServer ? lab.Server.RestartAsync(scenario.LosesData, ct) : Task.CompletedTask;
            await Task.WhenAll(restart, stalls.WaitAsync(lab, () => HasExited, steps[0].Duration, ct));
            foreach (var (mode, duration) in steps.Skip(1))
            {
                await lab.First.SetModeAsync(mode, ct);
                await stalls.WaitAsync(lab, () => HasExited, duration, ct);
            }
        }
    }

    /// <summary>The application cannot be blamed if the Sentinels changed the master less or more often than the scenario asks.</summary>
    private Doubt? FindSentinelTrouble(Observation seen)
    {
        if (seen is { Scenario.FailsOver: true, Failover: null })
        {
            return new($"The Sentinels named no new master within {Wording.Format(SentinelGroup.Timeout)}.", "Run the scenario again.");
        }
        return lab.Sentinel?.CountSwitches(seen.BeganAt) > (seen.Scenario.FailsOver ? 1 : 0)
            ? new("The Sentinels changed the master on their own, which an overloaded machine can cause.", "Run the scenario again.")
            : null;
    }

    /// <summary>Resumes the requests, and finds the processes of a worker's application that outlive a job.</summary>
    private async Task<HashSet<int>> FindLastingProcessesAsync(Baseline baseline, CancellationToken ct)
    {
        var process = baseline.Workers.Any() && Options.Workers is [] ? application.Process : null;
        var before = process?.FindFamily() ?? [];
        if (application.Load.IsPaused || process is not null)
        {
            application.Load.Start();
            await Task.Delay(RunUp + baseline.Latency, lab.Time, ct);
        }
        before.IntersectWith(process?.FindFamily() ?? []);
        return before;
    }

    /// <summary>Runs <c>--check</c> without requests. An application that was back must still work after it.</summary>
    /// <returns>The result with any relapse, and the outcome of the check itself.</returns>
    private async Task<(ScenarioResult Result, CheckResult Check)> CheckAsync(
        ScenarioResult result, bool wasBack, StallMonitor stalls, CancellationToken ct)
    {
        if (Options.Check is null)
        {
            return (result, new([], []));
        }
        await application.Load.StopAsync(Options.MaxWait);
        var beganAt = Now;
        var check = await new CheckCommand(Options.Check, "--check", "The check").RunAsync(lab, result.Scenario, stalls, ct);
        if (!wasBack)
        {
            return (result, check);
        }
        application.Load.Start();
        var observer = new Observer(lab, application, result.Scenario, result.Seen!.Baseline, beganAt, Now)
        {
            Failover = result.Seen.Failover,
            StallMonitor = stalls,
        };
        var after = await observer.WatchAsync(status => status.IsBack || status.IsOverdue || status.Seen.ExitCode is not null, ct);
        var output = after.ExitCode is null ? [] : await application.Process!.DescribeOutputAsync();
        return (new StallRules(after).AddRelapses(result), check with { Output = [.. check.Output, .. output] });
    }

    private Cost[] FindCosts(Observation seen) => seen switch
    {
        { ExitCode: not null } => [],
        { Scenario.LosesData: true } when JobRules.DescribeErased(seen, lab.Log.Read(application.StartedAt)) is { } erased => [erased],
        _ when seen.Had(ProxyMode.DeadConnections) && !lab.First.DropsPackets => [NoPacketDrop],
        _ when seen.Scenario.NeedsSecondCluster && !lab.Server.IsReplicated =>
            [new($"Both addresses lead to {lab.Server.Name}, so replication was not tested.")],
        _ => [],
    };
}
