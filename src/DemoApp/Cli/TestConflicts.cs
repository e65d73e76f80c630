using System.Net;
using System.Text.RegularExpressions;
using DemoApp.Tester;

namespace DemoApp.Cli;

/// <summary>The rules among the options of <c>demoapp test</c>, which apply once each value is valid.</summary>
internal static partial class TestConflicts
{
    public static IEnumerable<string> Find(AppTestOptions options)
    {
        var customizesRequests = options.Requests is { Method: not null } or { Body: not null } or { Headers: not [] };
        (bool Applies, string Message)[] conflicts =
        [
            (options is { Server: not null, Redis: not null }, "Use either --server or --redis."),
            (options.Server is "", "--server is empty. Use a program such as redis-server."),
            (options is { Authorities: not null, Redis: not { UsesTls: true } }, "--cacert needs --redis rediss://HOST:PORT."),
            (customizesRequests && options.Requests.Urls is [], "--method, --header and --data need a --url."),
            (options.Outage is not null && !options.Scenarios.Any(scenario => scenario.UsesOutageOption),
                $"--outage applies only to the scenarios {GetNames(scenario => scenario.UsesOutageOption)}."),
            (options is { MustServe: true, Requests.Urls: [] }, "--must-serve needs a --url."),
            (options.Redis is not null && options.Scenarios.Any(scenario => scenario.LosesData),
                $"{GetNames(scenario => scenario.LosesData)} never runs with --redis, because it empties the server. Use --server."),
            (options is { UsesSentinel: true, Redis: not null }, "--sentinel starts its own servers, so it does not go with --redis."),
            (options is { UsesSentinel: true, UsesTls: true }, "--tls does not go with --sentinel."),
            (options.UsesSentinel && !options.Listen.Equals(IPAddress.Loopback),
                "--listen does not go with --sentinel, because the Sentinels hand out addresses on 127.0.0.1."),
            (options is { ListensBeyondLoopback: true, UsesSentinel: false, Redis: null, Password: null },
                $"--listen {options.Listen} opens Redis to the network, so it needs a password. Add --password TEXT, and let the "
                + "application send it."),
            (options is { Password: not null, Redis: not null }, "--password is for the test's own server. Put yours into --redis."),
            (options is { Password: not null, UsesSentinel: true }, "--password does not go with --sentinel."),
            (options.Password is { } text && !PlainPassword().IsMatch(text),
                "--password needs at least 8 letters, digits, dots, dashes or underscores, and starts with a letter or a digit."),
            (options.Scenarios.Any(NeedsSentinel), $"Add --sentinel for {GetNames(NeedsSentinel)}."),
            (options.Scenarios.Any(RulesOutSentinel), $"With --sentinel, the test cannot run {GetNames(RulesOutSentinel)}. "
                + $"Use {GetNames(scenario => scenario.FailsOver || scenario.KeepsMaster)}."),
            (options.Workers.Any(string.IsNullOrWhiteSpace), "--worker is empty. Use a shell command such as 'python3 worker.py'."),
            (options is { ExpectsNoWorker: true, Workers: not [] }, "Use either --worker or --no-worker."),
            (options.Workers.Count > AppTestOptions.MaxWorkers,
                $"Use --worker at most {AppTestOptions.MaxWorkers} times. One of them may start several processes."),
            (options is { Workers: not [], Command: [], Requests.Urls: not [] },
                "With --worker, the test also starts the program that serves --url. Put its command after --."),
            (options is { Variables: not [], Attaches: true, Check: null, CheckDuring: null },
                "--env does not reach an application that is already running. Put its command after --."),
            (options is { Allowed: not [], Attaches: true },
                "--allow has no effect on an application that is already running. Put its command after --."),
            (options.Ignored.Any(string.IsNullOrWhiteSpace), "--ignore is empty. Use a Redis command such as 'INCR rooms:*'."),
            (options is { UsesSentinel: false, MasterName: not AppTestOptions.DefaultMasterName }, "--master-name needs --sentinel."),
            (options.Learn < TimeSpan.FromSeconds(1), "--learn must be at least 1s."),
        ];
        return conflicts.Where(conflict => conflict.Applies).Select(conflict => conflict.Message);

        bool NeedsSentinel(Scenario scenario) => options.Scenarios.Contains(scenario) && !options.UsesSentinel && scenario.FailsOver;

        bool RulesOutSentinel(Scenario scenario) =>
            options.Scenarios.Contains(scenario) && options.UsesSentinel && scenario is { FailsOver: false, KeepsMaster: false };
    }

    /// <summary>Lists the scenarios that match, as a sentence does.</summary>
    public static string GetNames(Func<Scenario, bool> filter)
    {
        string[] names = [.. Scenario.All.Where(filter).Select(scenario => scenario.Name)];
        return names is [_, .., var last] ? $"{string.Join(", ", names[..^1])} and {last}" : string.Concat(names);
    }

    /// <summary>Such a password needs no escaping in a URL, in a connection string, or among the options of redis-server.</summary>
    [GeneratedRegex(@"\A[A-Za-z0-9][A-Za-z0-9_.-]{7,}\z")]
    private static partial Regex PlainPassword();
}
