using DemoApp.Tester.Learning;
using DemoApp.Tester.Proxy;
using DemoApp.Tester.ReadBack;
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

    /// <summary>Plays each scenario of the service with a new process on an empty Redis.</summary>
    public static IEnumerable<(SimulatedService App, ScenarioResult Result)> RunAll(GeneratedService service)
    {
        var app = new SimulatedService(service);
        var first = Run(app);
        yield return (app, first);
        foreach (var scenario in app.Options.Scenarios.Skip(1))
        {
            app = new(service, app);
            // The real test waits until the new process does all that the first did.
            app.Advance(app.Options.Learn);
            yield return (app, Play(app, scenario, first.Seen!.Baseline.ForNewProcess(app.Log.Read(default))));
        }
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
        return Play(app, options.Scenarios[0], watch.AddRetention(baseline, app.Requests, app.ReadBack(placements => placements)));

        WorkerStartup GetWorkers() => new(options, app.Log.Read(default), app.WorkerExits, default);
    }

    private static ScenarioResult Play(Simulation app, Scenario scenario, Baseline baseline)
    {
        app.ArePaused = false;
        app.Advance(ScenarioRunner.RunUp + baseline.Latency);
        var (options, beganAt) = (app.Options, app.Now);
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
    }

    private static ScenarioResult Observe(Simulation app, Observation seen)
    {
        var since = seen.BeganAt - Observation.LeadIn;
        Reading? last = null;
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
            if (new Judge(status).IsComplete)
            {
                var reading = app.ReadBack(new OwedIds(seen).Filter);
                seen = seen with { Reading = reading.Confirm(last) };
                if (new ReadBackRules(seen).IsFinal(isRepeated: last is not null))
                {
                    return new Judge(new(seen)).Decide();
                }
                last = reading;
            }
            if (status.NeedsPause)
            {
                (app.ArePaused, seen) = (true, seen with { PausedAt = app.Now });
            }
        }
        throw new InvalidOperationException($"The judge has not decided {seen.Scenario} after {MaxDuration}.");
    }
}
