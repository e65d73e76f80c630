using DemoApp.Tester.Servers;
using DemoApp.Tester.Verdicts;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester;

/// <summary>Waits until the started application works on a healthy Redis, and learns what it does there.</summary>
internal sealed class Learner(TestLab lab, Application application)
{
    /// <summary>An application that keeps doing new things is watched for this many times <c>--learn</c>.</summary>
    private const int MaxRounds = 4;

    private const string ConnectHint =
        "Connect to the address in REDIS_URL, REDIS_HOST and REDIS_PORT, or ConnectionStrings__redis, or set --port.";
    private const string ServerHint = "Test it on a real Redis, with --server redis-server or --redis redis://HOST:PORT.";
    private const string StillWatching = "The application was still being watched. --start-timeout must be longer than --learn.";

    /// <summary>A steady command looks ended during a hiccup, so what was learned must stay the same for this long.</summary>
    private static readonly TimeSpan MinStableTime = TimeSpan.FromSeconds(0.5);

    private (string Names, TimeSpan Since) learned;

    private AppTestOptions Options => lab.Options;

    private TimeSpan Now => lab.Log.Now;

    private IReadOnlyList<Exchange> Exchanges => lab.Log.Read(application.StartedAt);

    /// <param name="earlier">What an earlier process did. This one must do the same before it is watched.</param>
    /// <exception cref="AppTestException">The application does not work, so nothing can be judged.</exception>
    public async Task<Baseline> LearnAsync(Baseline? earlier, CancellationToken ct)
    {
        await WaitForUrlsAsync(ct);
        application.StartLoad();
        var servedAt = Now;
        foreach (var expected in earlier?.ForNewProcess().Expectations ?? [])
        {
            await WaitAsync(() => expected.FindReturn(Exchanges, servedAt, servedAt, Now) is null
                ? $"After its restart, the application does not use {expected.Name} as it did before." : null, ct);
        }

        Baseline? baseline = null;
        await WaitAsync(() => FindProblem(servedAt, out baseline), ct);
        return baseline!;
    }

    /// <summary>Stops the test if the server has refused a command that the application needs.</summary>
    public void CheckRefusals()
    {
        if (Refusals.FindFatal(Exchanges, Now) is { } refused)
        {
            throw new AppTestException($"The application needs {refused.Activity.Command}, and {Describe(refused)}");
        }
    }

    /// <summary>Returns a line about the refused commands that the application did without, and one for each that always fails.</summary>
    public IEnumerable<string> DescribeErrors()
    {
        var exchanges = Exchanges;
        var refused = exchanges.Where(Refusals.IsRefused).Select(Refusals.GetName).Distinct().ToList();
        var failing = exchanges.Where(one => one is { RepliedAt: not null, Activity.Kind: not ActivityKind.Housekeeping })
            .GroupBy(one => one.Activity)
            .Where(same => same.Count() > 2 && !same.Any(one => one.Succeeded) && !refused.Contains(same.Key.Command));
        return failing.Select(same => $"{same.Key} fails without any fault: {same.Last().Error}")
            .Concat(refused is [] ? []
                : [$"At connect, {lab.Server.Name} refused {string.Join(", ", refused)}. The client works without that."]);
    }

    private async Task WaitForUrlsAsync(CancellationToken ct)
    {
        using var client = RequestLoad.CreateClient();
        foreach (var url in Options.Requests.Urls)
        {
            var request = RequestLoad.SendAsync(client, Options.Requests, url, ct);
            var problem = $"{url} did not respond.";
            await WaitAsync(() =>
            {
                if (request is { IsCompletedSuccessfully: true, Result: { } error })
                {
                    (problem, request) = ($"{url} did not serve: {error}.", RequestLoad.SendAsync(client, Options.Requests, url, ct));
                }
                return request is { IsCompletedSuccessfully: true, Result: null } ? null : problem;
            }, ct);
        }
    }

    /// <returns>Why nothing can be learned yet, or null.</returns>
    private string? FindProblem(TimeSpan servedAt, out Baseline? baseline)
    {
        baseline = null;
        var (exchanges, now) = (Exchanges, Now);
        var work = exchanges.Where(one => one.Activity.Kind != ActivityKind.Housekeeping).ToList();
        var hasUrls = Options.Requests.Urls.Count > 0;
        if (work.Count > 0 && work.TrueForAll(one => one.Cluster > 0) && now - work[0].SentAt > Options.Learn)
        {
            throw new AppTestException(
                "The application does not use the first cluster, which gets the faults. Let it prefer the first address of REDIS_URLS.");
        }
        if (!hasUrls && work.Count == 0)
        {
            return $"The application sent no command to {lab.Server.Name}. {ConnectHint}";
        }

        // A worker beside a web server may start later than the URL serves, so anything new restarts the watch.
        var (readyAt, from) = (hasUrls ? servedAt : work[0].SentAt, now - Options.Learn);
        var isOverdue = now - readyAt > MaxRounds * Options.Learn;
        var isSettled = from >= readyAt && (isOverdue || work.DistinctBy(GetNovelty).All(first => first.SentAt <= from));
        var requests = application.ReadRequests(from);
        if (requests.FirstOrDefault(one => one.Error is not null || one.StartedAt < from - Options.Learn) is { } failed)
        {
            var problem = $"{failed.Url} fails without any fault: {failed.Error ?? "no response"}.";
            return isOverdue ? throw new AppTestException(problem) : problem;
        }
        if (!isSettled)
        {
            return StillWatching;
        }

        baseline = Baseline.Learn(exchanges, requests, from, now);
        if (baseline.Expectations is [] && !hasUrls)
        {
            baseline = Baseline.Learn(exchanges, requests, readyAt, now);
        }
        if (hasUrls && work.Count == 0)
        {
            var hint = exchanges.Count == 0 ? ConnectHint
                : "Handshakes and health checks do not count. Use a URL that reads or writes a key.";
            var problem = $"{Options.Requests.Urls[0]} serves, but sends no command to {lab.Server.Name}. {hint}";
            return now - readyAt > 2 * Options.Learn ? throw new AppTestException(problem) : problem;
        }
        var names = string.Join('\n', baseline.Expectations.Select(one => one.Name).Concat(baseline.UrlsWithoutRedis));
        learned = names == learned.Names && learned.Since > readyAt ? learned : (names, now);
        if (now - learned.Since < MinStableTime && !isOverdue)
        {
            return StillWatching;
        }
        var firstUses = baseline.Expectations.Select(expected => work.Find(expected.Matches)!.SentAt).Append(readyAt);
        baseline = baseline with { StartupTime = firstUses.Max() - exchanges[0].SentAt };
        return baseline is { Expectations: [], UrlsWithoutRedis: [] }
            ? "It has no lasting subscription, no blocking read, and no command that it sends steadily. Give it work, or a --url."
            : null;
    }

    private static Activity GetNovelty(Exchange exchange) =>
        exchange.Activity.Kind == ActivityKind.Command ? exchange.Activity with { Target = "" } : exchange.Activity;

    /// <param name="findProblem">Returns why the application is not ready, or null.</param>
    private async Task WaitAsync(Func<string?> findProblem, CancellationToken ct)
    {
        string? problem = null;
        var isReady = await lab.WaitAsync(
            () =>
            {
                CheckRefusals();
                return application.Process!.ExitCode is { } code
                    ? throw Explain($"The command exited with code {code} before the test began. It must keep running.")
                    : (problem = findProblem()) is null;
            },
            application.StartedAt + Options.StartTimeout - Now, ct);
        if (!isReady)
        {
            var hint = FindLastError() is not null ? "" : " If it needs longer to start, raise --start-timeout.";
            throw Explain($"Gave up after {ScenarioResult.Format(Options.StartTimeout)}. {problem}{hint}");
        }
    }

    /// <summary>Adds the server's last error, because it may be the cause.</summary>
    private AppTestException Explain(string problem) => new(FindLastError() is not { } last ? problem
        : Refusals.IsRefused(last) ? $"{problem}\nIt may need {Refusals.GetName(last)}, and {Describe(last)}"
        : $"{problem}\nThe last error reply was to {last.Activity}: {last.Error}");

    /// <summary>Finds an error after which nothing succeeded on its connection. A client goes on after a probe.</summary>
    private Exchange? FindLastError() => Exchanges.Where(one => one.RepliedAt is not null && one.Activity.Command is not "QUIT")
        .GroupBy(one => one.Connection).Select(connection => connection.Last()).LastOrDefault(last => last.Error is not null);

    /// <summary>Leaves out the arguments that Redis quotes in the error, because they may contain a password.</summary>
    private string Describe(Exchange refused) =>
        $"{lab.Server.Name} refuses that: {refused.Error?.Split(", with args")[0]}\n{Advise(refused)}";

    private string Advise(Exchange refused) => refused.Activity.Command switch
    {
        "SENTINEL" => ServerProbe.DescribeBypass("Sentinel"),
        "CLUSTER" => ServerProbe.DescribeBypass("Cluster mode"),
        _ when refused.ErrorCode is "NOAUTH" or "WRONGPASS" or "NOPERM" =>
            "Use the credentials in REDIS_URL, and check what that user may do.",
        _ => lab.Server.IsReplicated ? ServerHint : "Use a server that has this command.",
    };
}
