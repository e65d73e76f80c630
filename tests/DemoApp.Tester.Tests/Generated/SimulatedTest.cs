using DemoApp.Tester.Learning;
using DemoApp.Tester.Proxy;
using DemoApp.Tester.Verdicts;

namespace DemoApp.Tester.Tests.Generated;

/// <summary>Takes a simulated application through the watch and one scenario, with the rules that the real test uses.</summary>
internal static class SimulatedTest
{
    /// <summary>The real test polls more often, which changes no verdict and would make thousands of these slow.</summary>
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(700);

    private static readonly TimeSpan MaxDuration = TimeSpan.FromMinutes(15);

    public static ScenarioResult Run(GeneratedApp generated, string method = "GET")
    {
        var options = generated.GetOptions(["app"], port: 80);
        return Run(new SimulatedApp(generated, options with { Requests = options.Requests with { Method = new(method) } }));
    }

    public static ScenarioResult Run(Simulation app)
    {
        var options = app.Options;
        try
        {
            app.ArePaused = true;
            while (GetWorkers().FindProblem() is not null && app.Now < options.StartTimeout)
            {
                app.Advance(PollInterval);
            }
        }
        catch (AppTestException e)
        {
            return new(options.Scenarios[0], null) { Remarks = [new Doubt("The test could not be run.", e.Message)] };
        }
        var watch = new Watch(options, app.Now, "Redis");
        while (watch.FindProblem(app.Log.Read(default), app.Requests, app.Now) is { } problem)
        {
            app.ArePaused = watch.PausesRequests;
            app.Advance(PollInterval);
            if (app.Now > options.StartTimeout)
            {
                throw new AppTestException($"{problem} {app}");
            }
        }

        var probes = Probes.Plan(watch.Baseline).Select(app.Probe).ToList();
        var baseline = watch.AddLedger(app.Log.Read(default), app.Requests, probes) with
        {
            DeclaredWorkers = [.. GetWorkers().Measure(default)],
        };
        app.ArePaused = false;
        app.Advance(ScenarioRunner.RunUp + baseline.Latency);
        var (scenario, beganAt) = (options.Scenarios[0], app.Now);
        foreach (var (mode, duration) in scenario.Steps(options))
        {
            app.SetMode(mode);
            app.Advance(duration);
        }
        if (!scenario.IsPermanent)
        {
            app.SetMode(ProxyMode.Serving);
        }
        return Observe(app, new(scenario, options, baseline, beganAt, app.Now, app.Now, [], [])
        {
            Modes = app.Modes,
            WorkerExits = app.WorkerExits,
            Failover = scenario.FailsOver ? new(0, beganAt, beganAt, beganAt) : null,
        });

        WorkerStartup GetWorkers() => new(options, app.Log.Read(default), app.WorkerExits, default);
    }

    private static ScenarioResult Observe(Simulation app, Observation seen)
    {
        var since = seen.BeganAt - Observation.LeadIn;
        while (app.Now - seen.BeganAt < MaxDuration)
        {
            app.Advance(PollInterval);
            seen = seen with
            {
                Now = app.Now,
                Exchanges = app.Log.Read(since),
                Requests = [.. app.Requests.Where(request => request.LastedUntil(since))],
                EarlierRequests = [.. app.Requests.Where(request => !request.LastedUntil(since))],
                ExitCode = app.ExitCode,
            };
            var status = new RecoveryStatus(seen);
            var judge = new Judge(status);
            if (judge.IsComplete)
            {
                return judge.Decide();
            }
            if (status.NeedsPause)
            {
                (app.ArePaused, seen) = (true, seen with { PausedAt = app.Now });
            }
        }
        throw new InvalidOperationException($"The judge has not decided {seen.Scenario} after {MaxDuration}.");
    }
}
