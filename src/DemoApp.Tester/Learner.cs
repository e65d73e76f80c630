using DemoApp.Tester.Addresses;
using DemoApp.Tester.Learning;
using DemoApp.Tester.Processes;
using DemoApp.Tester.ReadBack;
using DemoApp.Tester.Requests;
using DemoApp.Tester.Servers;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester;

/// <summary>Waits until the application works on a healthy Redis, and learns what it does there.</summary>
internal sealed class Learner(TestLab lab, Application application, TextWriter output)
{
    /// <summary>After this time the user is told what the test waits for, because a process behind a shell may have crashed.</summary>
    private static readonly TimeSpan NoticeDelay = TimeSpan.FromSeconds(10);

    private bool hasNamedDatabase, hasNamedObstacle, hasNamedProblem, isRestarted;
    private TimeSpan urlsServedAt;
    private Activity[] seeds = [];
    private FirstRequests? firstRequests;

    /// <summary>Whether the first start made a write that is no part of the application's recurring work.</summary>
    public bool HasSeeded => seeds.Length > 0;

    /// <summary>Such a write that the current process has not sent, or null.</summary>
    public Activity? MissingSeed => seeds.Except(Exchanges.Select(exchange => exchange.Activity)).FirstOrDefault();

    private AppTestOptions Options => lab.Options;

    private TimeSpan Now => lab.Log.Now;

    private IReadOnlyList<Exchange> Exchanges => lab.Log.Read(application.StartedAt);

    private WorkerStartup Workers => new(Options, Exchanges, application.WorkerExits, urlsServedAt);

    /// <exception cref="AppTestException">The application does not work, so nothing can be judged.</exception>
    public async Task<Baseline> LearnAsync(CancellationToken ct)
    {
        var servedAt = await StartRequestsAsync(ct);
        var watch = new Watch(Options, servedAt, lab.Server.Name);
        await WaitAsync(FindProblem, ct);
        seeds = [.. Exchanges.Where(IsSeed).Select(exchange => exchange.Activity).Distinct()];
        List<RequestSample> probes = [];
        foreach (var url in Probes.Plan(watch.Baseline))
        {
            probes.Add(await ProbeAsync(url, watch.MaxRequestTime, ct));
        }
        var baseline = watch.AddLedger(Exchanges, application.Load.Read(servedAt), probes);
        var healthy = await new KeyReader(lab, lab.Sentinel?.Server ?? lab.Server, cluster: 0).ReadAsync(placements => placements, ct);
        baseline = watch.AddRetention(baseline, application.Load.Read(servedAt), healthy);
        return baseline with { DeclaredWorkers = [.. Workers.Measure(application.StartedAt)] };

        bool IsSeed(Exchange exchange) =>
            exchange is { IsWrite: true, WasApplied: true } && !watch.Baseline.Expectations.Any(work => work.Matches(exchange));

        string? FindProblem()
        {
            Workers.CheckExits();
            var problem = watch.FindProblem(Exchanges, application.Load.Read(servedAt), Now);
            application.Load.IsPaused = watch.PausesRequests;
            var isOverdue = problem is not (null or Watch.StillWatching) && Now - servedAt >= Watch.MaxRounds * Options.Learn;
            if (isOverdue && OnlyRedirects)
            {
                throw new AppTestException(problem!);
            }
            return problem;
        }
    }

    /// <summary>Waits until a new process does all that the last one did, and returns what is expected of it: no less.</summary>
    /// <exception cref="AppTestException">It does not.</exception>
    public async Task<Baseline> WaitForSameWorkAsync(Baseline earlier, CancellationToken ct)
    {
        (isRestarted, hasNamedProblem) = (true, false);
        var servedAt = await StartRequestsAsync(ct);
        // A start may take any time, so no pause in it exceeds a limit.
        var patientLab = lab with { Options = Options with { BackWithin = Options.StartTimeout } };
        var observer = new Observer(patientLab, application, Options.Scenarios[0], earlier.ForNewProcess([]), servedAt, servedAt);
        await WaitAsync(FindProblem, ct);
        return earlier.ForNewProcess(Exchanges);

        string? FindProblem()
        {
            var status = observer.Poll();
            var missing = status.Recoveries.FirstOrDefault(recovery => recovery.After is null && !status.IsExplainedByBacklog(recovery));
            if (missing is null)
            {
                // A pool may stay smaller in a new process. The scenario reports that, so it does not stop the test here.
                var awaitsReaders = !status.AreReadersBack && Now - servedAt < earlier.StartupTime + (Watch.MaxRounds * Options.Learn);
                return status.NeedsPause || awaitsReaders ? Watch.StillWatching : null;
            }
            return $"After its restart, {missing.Url?.Url ?? missing.Expectation!.Name} does not work yet as it did before.";
        }
    }

    /// <summary>Stops the test if the server has refused a command that the application needs.</summary>
    public void CheckRefusals()
    {
        if (Refusals.FindFatal(Exchanges, Now) is { } refused)
        {
            throw new AppTestException($"The application needs {refused.Activity.Command}, and {Describe(refused)}");
        }
    }

    /// <summary>Returns remarks on redirects, refused probes, the workers' exits, and each <c>--ignore</c> that matches nothing.</summary>
    public IEnumerable<Cost> DescribeStart(Baseline baseline)
    {
        foreach (var redirect in Redirects.Where(response => baseline.Urls.Any(url => url.Url == response.Url && !url.UsesRedis)))
        {
            yield return new(DescribeRedirect(redirect));
        }
        if (Exchanges.Where(Refusals.IsRefused).Select(Refusals.GetName).Distinct().ToList() is [_, ..] refused)
        {
            yield return new($"At connect, {lab.Server.Name} refused {string.Join(", ", refused)}. The client went on without that.");
        }
        foreach (var exits in WorkerExit.Describe(application.WorkerExits, Options))
        {
            yield return exits;
        }
        foreach (var name in Options.Ignored.Where(name => !Exchanges.Any(exchange => exchange.Activity.HasName(name))))
        {
            yield return new($"--ignore '{name}' matches no command so far. Write a command and its key, such as 'INCR rooms:*'.");
        }
    }

    /// <returns>When every URL had served, and every worker had fetched.</returns>
    private async Task<TimeSpan> StartRequestsAsync(CancellationToken ct)
    {
        if (Options.Requests.Urls is not [])
        {
            var requests = firstRequests = new(Options.Requests.Urls, SendAsync, lab.Log);
            await WaitAsync(() => requests.Poll(UsesTestRedis), ct);
        }
        urlsServedAt = Now;
        await WaitAsync(FindWorkerProblem, ct);
        await WaitAsync(AwaitConnection, ct);
        application.Load.Start();
        return Now;

        Task<RequestSample> SendAsync(string url)
        {
            application.CheckConnections();
            return application.Load.ProbeAsync(url, ct);
        }

        // This also runs once without a worker, because the first requests may have opened a connection.
        string? FindWorkerProblem()
        {
            application.CheckConnections();
            return Workers.FindProblem();
        }
    }

    /// <summary>Holds back further requests, whose writes might reach the user's own Redis. A client may connect on a timer.</summary>
    private string? AwaitConnection()
    {
        if (UsesTestRedis || Options.Requests.Urls is [])
        {
            return null;
        }
        if (Now - urlsServedAt < Watch.MaxRounds * Options.Learn)
        {
            return Watch.StillWatching;
        }
        throw new AppTestException(
            $"The application serves {Wording.Join(Options.Requests.Urls, max: 3)} without the test's Redis. "
            + "It may be using a Redis of yours, so the test stopped after one successful request to each URL.");
    }

    /// <summary>Sends one request, and waits for the commands that may follow its response.</summary>
    private async Task<RequestSample> ProbeAsync(string url, TimeSpan timeout, CancellationToken ct)
    {
        using var deadline = new CancellationTokenSource(timeout, lab.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(ct, deadline.Token);
        var probe = await application.Load.ProbeAsync(url, either.Token);
        await WaitAsync(() => Now - probe.EndedAt < RequestPause.Aftermath ? Watch.StillWatching : null, ct);
        return probe;
    }

    /// <param name="findProblem">Returns why the application is not ready, or null.</param>
    private async Task WaitAsync(Func<string?> findProblem, CancellationToken ct)
    {
        string? problem = null;
        await lab.WaitAsync(() => IsReady() || HasTimedOut(), TimeSpan.FromDays(1), ct);
        if (problem is not null)
        {
            var mayBeStarting = LastError is "" && !OnlyRedirects && (!HasStarted || urlsServedAt >= application.StartedAt);
            var startRemark = mayBeStarting ? " If it needs longer to start, raise --start-timeout." : "";
            var hint = SeedRemark ?? DatabaseRemark ?? HangRemark ?? startRemark;
            throw Explain($"Gave up after {Wording.Format(Options.StartTimeout)}. {problem}{hint}");
        }

        bool HasTimedOut() => problem != Watch.StillWatching && Now - application.StartedAt >= Options.StartTimeout;

        bool IsReady()
        {
            // The exit code is read once and first, so that an exit is never reported before its cause has been looked for.
            var exitCode = application.ExitCode;
            var tls = lab.Log.TlsProblem?.At >= application.StartedAt ? lab.Log.TlsProblem : null;
            var (exchanges, now) = (Exchanges, exitCode is null ? Now : TimeSpan.MaxValue);
            var mismatch = Mismatches.FindUnexpectedPassword(exchanges, Options, now) ?? Mismatches.Find(exchanges, tls, now)
                ?? Mismatches.FindOtherMaster(exchanges, Options, lab.Log.RequestedMaster, now);
            if (mismatch is not null)
            {
                throw new AppTestException(mismatch);
            }
            CheckRefusals();
            if (exitCode is { } code)
            {
                var when = isRestarted ? "after its restart for the next scenario" : "before the test began";
                throw new AppTestException(
                    $"The command exited with code {code} {when}. It must keep running.{SeedRemark ?? DatabaseRemark}{LastError}");
            }
            CheckObstacle();
            try
            {
                problem = findProblem();
                NameProblem(problem);
                NameDatabase(problem);
                return problem is null;
            }
            catch (AppTestException e) when (e is not OtherRedisException && (!HasConnected || Redirects.Any()))
            {
                throw Explain(e.Message);
            }
        }
    }

    private void NameProblem(string? problem)
    {
        if (hasNamedProblem || problem is null or Watch.StillWatching || Now - application.StartedAt < NoticeDelay)
        {
            return;
        }
        hasNamedProblem = true;
        output.WriteLine($"Still waiting, for up to {Wording.Format(Options.StartTimeout)}. {OutputTail.ToPlainText(problem)}");
        if (urlsServedAt < application.StartedAt)
        {
            Array.ForEach(OutputTail.Quote("The command's", application.Process?.GetOutput() ?? []), output.WriteLine);
        }
    }

    /// <summary>The errors may have another cause, such as a SQL server that still starts, so the test goes on waiting.</summary>
    private void NameDatabase(string? problem)
    {
        var answersErrors = HasStarted && firstRequests!.Responses.Any(response => !response.Succeeded);
        if (!hasNamedDatabase && hasNamedProblem && answersErrors && DatabaseRemark is { } remark)
        {
            hasNamedDatabase = true;
            output.WriteLine(OutputTail.ToPlainText($"Still waiting. {problem}{remark}"));
        }
    }

    /// <summary>One refusal may be a probe of an application that starts slowly, so only a repeated one stops the test.</summary>
    private void CheckObstacle()
    {
        if (Refusals.FindObstacle(Exchanges, Now) is not var (refused, isFatal))
        {
            return;
        }
        if (isFatal)
        {
            throw new AppTestException($"The application does not get past {Refusals.GetName(refused)}, and {Describe(refused)}");
        }
        if (!hasNamedObstacle)
        {
            hasNamedObstacle = true;
            output.WriteLine($"Still waiting. {OutputTail.ToPlainText(LastError.TrimStart())}");
        }
    }

    /// <summary>The Sentinels also connect to each other, so only a command shows the application there.</summary>
    private bool HasConnected => Options.UsesSentinel
        ? Exchanges.Any(exchange => exchange.IsToSentinel) : lab.Proxies.Any(proxy => proxy.AcceptedAt >= application.StartedAt);

    /// <summary>A restart follows only on a first start that has connected.</summary>
    private bool UsesTestRedis => isRestarted || HasConnected;

    private string? SeedRemark => isRestarted && MissingSeed is { } seed
        ? $"\nAt its first start it sent {seed}, and it has not done so again. If it needs that data, run data-loss alone or last."
        : null;

    private string? HangRemark => firstRequests is { IsHanging: true }
        ? " The request is still open. Find out what it waits for, such as a client that has not connected."
        : null;

    /// <summary>StackExchange.Redis asks how many databases there are, and then fails by itself, so the server refuses nothing.</summary>
    private string? DatabaseRemark
    {
        get
        {
            var hasAsked = lab.Server.IsReplicated && Exchanges.Any(exchange => exchange.Activity.Command is "CONFIG");
            var hasOtherCause = Exchanges.Any(exchange => exchange.IsWork) || LastError is not "" || Redirects.Any();
            return hasAsked && !hasOtherCause
                ? $"\n{lab.Server.Name} has only database 0. If the application selects another, add --server redis-server."
                : null;
        }
    }

    /// <summary>A service that has answered every URL, and not with "unavailable", has started. Its workers may not have.</summary>
    private bool HasStarted =>
        firstRequests?.Responses.Count(response => response.Status is not (null or 502 or 503 or 504)) == Options.Requests.Urls.Count;

    private IEnumerable<RequestSample> Redirects => firstRequests?.Responses.Where(response => response.Location is not null) ?? [];

    /// <summary>Waiting would not help such a service.</summary>
    private bool OnlyRedirects =>
        Redirects.Any() && Redirects.Count() == Options.Requests.Urls.Count && !Exchanges.Any(exchange => exchange.IsWork);

    /// <summary>A line with the server's last error, if a connection ended with one.</summary>
    private string LastError => Refusals.FindLastError(Exchanges) switch
    {
        null => "",
        var last when Refusals.IsRefused(last) => $"\nIt last sent {Refusals.GetName(last)}, and {Describe(last)}",
        var last => $"\nThe last error reply was to {last.Activity}: {last.Error}",
    };

    private static string DescribeRedirect(RequestSample response) =>
        $"{response.Url} answers {response.Status}, and redirects to {response.Location}. "
        + "The test follows no redirect, so give --url the address that uses Redis.";

    private AppTestException Explain(string problem)
    {
        problem = string.Join('\n', Redirects.Select(DescribeRedirect).Prepend(problem));
        if (HasConnected)
        {
            return new(problem + LastError);
        }
        return new($"{problem}\nNo connection came to {lab.Host}:{lab.Port}, where Redis is. {AdviseOnAddress()}");
    }

    private string AdviseOnAddress()
    {
        if (Options.Attaches && !Options.UsesSentinel)
        {
            return Options.ListensBeyondLoopback
                ? "Point the application at that port of this machine, and check its log."
                : "Point the application at that address. From a container, it also needs --listen.";
        }
        var usual = Options.UsesSentinel
            ? "Use REDIS_SENTINELS and REDIS_SENTINEL_MASTER, or ConnectionStrings__redis, or set --port."
            : "Use the address in REDIS_URL, REDIS_HOST and REDIS_PORT, or ConnectionStrings__redis, or set --port.";
        if (Options.Attaches)
        {
            return usual;
        }
        return $"{usual}\nFor another name, add --env 'ConnectionStrings__cache={{address}}' or --env 'CACHE_URL={{url}}'.\n"
            + ConnectionGuard.CodeWins;
    }

    private string Describe(Exchange refused) => $"{lab.Server.Name} refuses that: {refused.Error}\n{Advise(refused)}";

    private string Advise(Exchange refused) => refused.Activity.Command switch
    {
        "SENTINEL" when !Options.UsesSentinel => Mismatches.NeedsSentinel,
        "CLUSTER" when Exchanges.Count(exchange => exchange.Activity.Command is "CLUSTER") == 1 =>
            "Some clients only probe with that. If yours is set to cluster mode, set it to a single server.",
        "CLUSTER" => ServerProbe.NoCluster,
        _ when refused.ErrorCode is "NOAUTH" or "WRONGPASS" or "NOPERM" =>
            "Use the credentials in REDIS_URL, and check what that user may do.",
        _ when refused.IsToSentinel => $"The application sent it to a Sentinel. {Mismatches.IgnoresSentinel}",
        _ when lab.Server.IsReplicated => "Test it on a real Redis, with --server redis-server or --redis redis://HOST:PORT.",
        _ => "Use a server that has this command.",
    };
}
