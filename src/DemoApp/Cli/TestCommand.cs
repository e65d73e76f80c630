using System.CommandLine;
using System.Net;
using System.Security.Cryptography.X509Certificates;
using System.Text.RegularExpressions;
using DemoApp.Common;
using DemoApp.Tester;
using DemoApp.Tester.Output;
using static DemoApp.Cli.TestArguments;

namespace DemoApp.Cli;

/// <summary><c>demoapp test [OPTIONS] -- COMMAND</c> tests whether an application survives the loss of its database.</summary>
internal sealed partial class TestCommand : Command
{
    public const string CommandName = "test";

    private const string Example = "demoapp test --url http://localhost:5000/cart -- dotnet run --project MyShop";

    private readonly Option<string[]> urls = new("--url") { CustomParser = ParseUrls };
    private readonly Option<HttpMethod> method = new("--method", "-X") { CustomParser = ParseMethod };
    private readonly Option<KeyValuePair<string, string>[]> headers = new("--header", "-H") { CustomParser = ParseHeaders };
    private readonly Option<string> data = new("--data", "-d") { CustomParser = ParseBody };
    private readonly Option<KeyValuePair<string, string?>[]> variables = new("--env") { CustomParser = ParseVariables };
    private readonly Option<DnsEndPoint[]> allowed = new("--allow") { CustomParser = ParseAllowed };
    private readonly Option<string[]> workers = new("--worker");
    private readonly Option<bool> noWorker = new("--no-worker") { Arity = ArgumentArity.Zero };
    private readonly Option<string[]> ignored = new("--ignore");
    private readonly Option<string> check = new("--check");
    private readonly Option<string> checkDuring = new("--check-during");
    private readonly Option<bool> mustServe = new("--must-serve") { Arity = ArgumentArity.Zero };
    private readonly Option<IPAddress> listen = new("--listen") { CustomParser = ParseAddress };
    private readonly Option<string> password = new("--password");
    private readonly Option<string> server = new("--server");
    private readonly Option<bool> sentinel = new("--sentinel") { Arity = ArgumentArity.Zero };
    private readonly Option<string> masterName = new("--master-name") { CustomParser = ParseMasterName };
    private readonly Option<bool> tls = new("--tls") { Arity = ArgumentArity.Zero };
    private readonly Option<RedisUrl> redis = new("--redis") { CustomParser = ParseRedisUrl };
    private readonly Option<X509Certificate2Collection> cacert =
        new("--cacert") { CustomParser = ParseCertificates, Arity = ArgumentArity.ExactlyOne };
    private readonly Option<int?> port = new("--port") { CustomParser = ParsePort };
    private readonly Option<Scenario[]> scenarios = new("--scenario");
    private readonly Option<TimeSpan?> outage = new("--outage") { CustomParser = ParseDuration };
    private readonly Option<TimeSpan?> maxWait = new("--max-wait") { CustomParser = ParseDuration };
    private readonly Option<TimeSpan?> backWithin = new("--back-within") { CustomParser = ParseDuration };
    private readonly Option<TimeSpan?> learn = new("--learn") { CustomParser = ParseDuration };
    private readonly Option<TimeSpan?> startTimeout = new("--start-timeout") { CustomParser = ParseDuration };
    private readonly Option<string> name = new("--name");
    private readonly Option<string> junit = new("--junit") { CustomParser = ParseFile };
    private readonly Option<string> report = new("--report") { CustomParser = ParseFile };
    private readonly Option<bool> verbose = new("--verbose") { Arity = ArgumentArity.Zero };
    private readonly Option<bool> help = new("--help", "-h", "-?");

    private TestCommand()
        : base(CommandName)
    {
        scenarios.CustomParser = result => ParseScenarios(result, result.GetValue(sentinel));
        Array.ForEach<Option>(
        [
            urls, method, headers, data, mustServe, check, checkDuring, server, sentinel, tls, redis, cacert, port, listen, scenarios,
            password, workers, noWorker, ignored, masterName, outage, maxWait, backWithin, learn, startTimeout, name, junit, report,
            variables, allowed, verbose, help,
        ],
        Options.Add);
    }

    private static string HelpText => $$"""
        Starts your application, learns what it does with Redis, takes Redis away, and tells whether all of
        that works again.

          {{Example}}

        The command after -- gets REDIS_URL, REDIS_HOST, REDIS_PORT, REDIS_URLS (all clusters) and
        ConnectionStrings__redis in its environment. Every other address of Redis in your environment, appsettings
        files or user secrets is replaced too. They all keep your timeouts and retries. The test stops at a setting
        that may be Redis, and on Linux at a connection to another Redis. For lag-aware health checks the command
        also gets REDIS_API_URLS, REDIS_API_USER, REDIS_API_PASSWORD and REDIS_API_CA_FILE.
        Without a command or a worker, the test attaches to a running application that uses Redis at --port.

        The application
          --url URL              an address that uses Redis; may be repeated. A worker needs none
          -X, --method METHOD    GET, or POST with --data
          -H, --header HEADER    'NAME: VALUE'; may be repeated
          -d, --data BODY        or @FILE. Here, in a URL or in a header, {n} is a counter, and {id} a
                                 token that is followed from the accepted request to its write and its job
          --env NAME=VALUE       another variable; may be repeated. {url}, {address}, {host} and {port} stand
                                 for the test's Redis, as in 'ConnectionStrings__cache={address},asyncTimeout=400'
          --env NAME             leaves that setting as it is, although it is or may be an address of Redis
          --allow HOST:PORT      another Redis that the application may connect to; may be repeated
          --worker COMMAND       a shell command that takes jobs; may be repeated. The test waits for its
                                 first fetch, and restarts it when it exits
          --no-worker            the application only produces, so nothing has to take its jobs
          --ignore COMMAND       a Redis command that may be lost or stay away, such as 'INCR rooms:*'; may be repeated
          --must-serve           every request must keep its status during the fault
          --check-during COMMAND must exit with 0; the fault lasts until it ends
          --check COMMAND        must exit with 0 after each scenario

        The server (testdb, which needs nothing installed)
          --server PROGRAM       starts redis-server, valkey-server or a path
          --sentinel             starts a master, a replica and three Sentinels from --server (redis-server).
                                 The command gets REDIS_SENTINELS and REDIS_SENTINEL_MASTER
          --master-name NAME     the name that the application asks the Sentinels for (mymaster)
          --tls                  the application must use TLS. It gets rediss:// and REDIS_CA_FILE
          --redis URL            uses your server, redis://[USER:PASSWORD@]HOST:PORT or rediss://
          --cacert FILE          the certificate authority for rediss://
          --port PORT            where the application finds Redis (a free port)
          --listen ADDRESS       lets containers connect. It needs --password, or one in --redis (127.0.0.1)
          --password TEXT        the password of the test's own server. The command gets it in REDIS_PASSWORD

        Times
          --max-wait TIME        the longest that a request may take (2s). If you set it, a scenario
                                 whose wait cannot be measured is not judged
          --back-within TIME     how soon after the database's return it must work again (5s)
          --outage TIME          how long Redis is down in outage (4s) and cold-start (7s)
          --learn TIME           how long the application is watched before the first fault (3s)
          --start-timeout TIME   how long the application may take to start (2m)

        Results
          --junit FILE           writes JUnit XML
          --report FILE          writes an HTML report with a time axis for each scenario
          --name NAME            names the application in both
          --verbose              also lists a worker's commands, and the stack trace of its exit

        --scenario NAME,... or --scenario all (default: those marked *; all leaves out those marked +)
        {{ListScenarios(scenario => !scenario.FailsOver)}}

        With --sentinel, these, and by name also {{GetNames(scenario => scenario.KeepsMaster)}}
        {{ListScenarios(scenario => scenario.FailsOver)}}

        Exit code 0: every scenario passed. 1: one failed. 2: one was not judged, or the test could not be run.
        A scenario is not judged if the test has a doubt, such as missing writes or jobs that nobody takes.
        """;

    /// <param name="args">The words after <c>test</c>.</param>
    /// <returns>The exit code.</returns>
    public static async Task<int> RunAsync(string[] args, Func<AppTestOptions, Task<int>> run, TextWriter output, TextWriter error)
    {
        // Everything after -- belongs to the application, also words that look like our options.
        var ours = args.TakeWhile(word => word != "--").ToArray();
        string[] application = [.. args.Skip(ours.Length + 1)];
        var test = new TestCommand();
        var parsed = test.Parse(ours, new() { ResponseFileTokenReplacer = null });
        if (parsed.GetResult(test.help) is { Implicit: false })
        {
            await output.WriteLineAsync(HelpText);
            return 0;
        }

        var hasSeparator = ours.Length < args.Length;
        var errors = test.FindErrors(parsed, application, hasSeparator);
        if (errors.Length > 0)
        {
            await error.WriteLineAsync(string.Join(Environment.NewLine, [.. errors, "See demoapp test --help."]));
            return TestReport.NotRun;
        }
        return await run(test.ToOptions(parsed, application));
    }

    private string[] FindErrors(ParseResult parsed, string[] application, bool hasSeparator)
    {
        var hasPortOrWorker = parsed.GetResult(port) is not null || parsed.GetResult(workers) is not null;
        var needsCommand = hasSeparator || !hasPortOrWorker;
        if (needsCommand && application is [] or ["", ..])
        {
            return
            [
                $"Put the command that starts your application after --, for example:\n  {Example}",
                "To test an application that is running, leave out -- and set --port.",
            ];
        }
        if (parsed.Errors.Count > 0)
        {
            return [.. parsed.Errors.Select(error => error.Message)];
        }
        return [.. FindConflicts(ToOptions(parsed, application))];
    }

    private static string ListScenarios(Func<Scenario, bool> filter) =>
        string.Join('\n', Scenario.All.Where(filter).Select(scenario => $"  {GetLabel(scenario),-23}{scenario.Description}"));

    private static string GetLabel(Scenario scenario) => scenario switch
    {
        { IsDefault: true } => $"{scenario.Name} *",
        { RunsOnlyByName: true } => $"{scenario.Name} +",
        _ => scenario.Name,
    };

    private static string GetNames(Func<Scenario, bool> filter)
    {
        string[] names = [.. Scenario.All.Where(filter).Select(scenario => scenario.Name)];
        return names is [_, .., var last] ? $"{string.Join(", ", names[..^1])} and {last}" : string.Concat(names);
    }

    private static IEnumerable<string> FindConflicts(AppTestOptions options)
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

    /// <summary>Such a password needs no escaping in a URL, in a connection string, or among the options of redis-server.</summary>
    [GeneratedRegex(@"\A[A-Za-z0-9][A-Za-z0-9_.-]{7,}\z")]
    private static partial Regex PlainPassword();

    private AppTestOptions ToOptions(ParseResult parsed, string[] application)
    {
        var defaults = new AppTestOptions(application);
        var chosen = parsed.GetValue(scenarios) ?? [];
        var authorities = parsed.GetValue(cacert);
        return defaults with
        {
            Name = parsed.GetValue(name),
            Requests = new(parsed.GetValue(urls) ?? [])
            {
                Method = parsed.GetValue(method),
                Headers = parsed.GetValue(headers) ?? [],
                Body = parsed.GetValue(data),
            },
            Scenarios = chosen.Length > 0 ? chosen : Scenario.GetDefaults(parsed.GetValue(sentinel)),
            UsesSentinel = parsed.GetValue(sentinel),
            MasterName = parsed.GetValue(masterName) ?? defaults.MasterName,
            Variables = parsed.GetValue(variables) ?? [],
            Allowed = parsed.GetValue(allowed) ?? [],
            Workers = parsed.GetValue(workers) ?? [],
            ExpectsNoWorker = parsed.GetValue(noWorker),
            Ignored = parsed.GetValue(ignored) ?? [],
            UsesTls = parsed.GetValue(tls),
            MaxWait = parsed.GetValue(maxWait) ?? defaults.MaxWait,
            IsMaxWaitGiven = parsed.GetValue(maxWait) is not null,
            BackWithin = parsed.GetValue(backWithin) ?? defaults.BackWithin,
            StartTimeout = parsed.GetValue(startTimeout) ?? defaults.StartTimeout,
            Learn = parsed.GetValue(learn) ?? defaults.Learn,
            Outage = parsed.GetValue(outage),
            Check = parsed.GetValue(check),
            CheckDuring = parsed.GetValue(checkDuring),
            MustServe = parsed.GetValue(mustServe),
            Listen = parsed.GetValue(listen) ?? defaults.Listen,
            Password = parsed.GetValue(password),
            Port = parsed.GetValue(port),
            Server = parsed.GetValue(server),
            Redis = parsed.GetValue(redis),
            Authorities = authorities is { Count: > 0 } ? authorities : null,
            IsVerbose = parsed.GetValue(verbose),
            JUnitFile = parsed.GetValue(junit),
            ReportFile = parsed.GetValue(report),
        };
    }
}
