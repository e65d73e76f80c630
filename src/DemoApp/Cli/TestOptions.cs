using System.CommandLine;
using System.CommandLine.Parsing;
using DemoApp.Tester;
using static DemoApp.Cli.TestArguments;

namespace DemoApp.Cli;

/// <summary>The options of <c>demoapp test</c>. A row has an option's name, its parser, what it sets, and its line in the help.</summary>
internal sealed class TestOptions
{
    public TestOptions()
    {
        var sentinel = Switch("--sentinel", test => test with { UsesSentinel = true, Scenarios = Scenario.GetDefaults(withSentinel: true) },
            "starts a master, a replica and three Sentinels from --server (redis-server). "
            + "The command gets REDIS_SENTINELS and REDIS_SENTINEL_MASTER");
        Server =
        [
            Value("--server", "PROGRAM", Text, (test, program) => test with { Server = program },
                "starts redis-server, valkey-server or a path"),
            sentinel,
            Value("--master-name", "NAME", ParseMasterName, (test, name) => test with { MasterName = name },
                "the name that the application asks the Sentinels for (mymaster)"),
            Switch("--tls", test => test with { UsesTls = true },
                "the application must use TLS. It gets rediss:// and REDIS_CA_FILE"),
            Value("--redis", "URL", ParseRedisUrl, (test, url) => test with { Redis = url },
                "uses your server, redis://[USER:PASSWORD@]HOST:PORT or rediss://"),
            Value("--cacert", "FILE", ParseCertificates, (test, certificates) => test with { Authorities = certificates },
                "the certificate authority for rediss://"),
            Value("--port", "PORT", ParsePort, (test, port) => test with { Port = port },
                "where the application finds Redis (a free port)"),
            Value("--listen", "ADDRESS", ParseAddress, (test, address) => test with { Listen = address },
                "lets containers connect. It needs --password, or one in --redis (127.0.0.1)"),
            Value("--password", "TEXT", Text, (test, password) => test with { Password = password },
                "the password of the test's own server. The command gets it in REDIS_PASSWORD"),
        ];
        Scenarios = Value(
            "--scenario", "NAME,...", result => ParseScenarios(result, withSentinel: IsGiven(result.GetResult(sentinel.Option))),
            (test, scenarios) => test with { Scenarios = scenarios },
            "these scenarios, or all (default: those marked *; all leaves out those marked +)");
    }

    public Row[] Application { get; } =
    [
        Value("--url", "URL", ParseUrls, (test, urls) => test with { Requests = test.Requests with { Urls = urls } },
            "an address that uses Redis; may be repeated. A worker needs none"),
        Value("--method", "METHOD", ParseMethod, (test, method) => test with { Requests = test.Requests with { Method = method } },
            "GET, or POST with --data", aliases: "-X"),
        Value("--header", "HEADER", ParseHeaders, (test, headers) => test with { Requests = test.Requests with { Headers = headers } },
            "'NAME: VALUE'; may be repeated", aliases: "-H"),
        Value("--data", "BODY", ParseBody, (test, body) => test with { Requests = test.Requests with { Body = body } },
            "or @FILE. Here, in a URL or in a header, {n} is a counter, and {id} a token that is followed from the accepted request to "
            + "its write and its job", aliases: "-d"),
        Value("--env", "NAME=VALUE", ParseVariables, (test, variables) => test with { Variables = variables },
            "another variable; may be repeated. {url}, {address}, {host} and {port} stand for the test's Redis, as in "
            + "'ConnectionStrings__cache={address},asyncTimeout=400'. "
            + "--env NAME leaves that setting as it is, although it is or may be an address of Redis"),
        Value("--allow", "HOST:PORT", ParseAllowed, (test, servers) => test with { Allowed = servers },
            "another Redis that the application may connect to; may be repeated"),
        Value("--worker", "COMMAND", Texts, (test, commands) => test with { Workers = commands },
            "a shell command that takes jobs; may be repeated. The test waits for its first fetch, and restarts it when it exits"),
        Switch("--no-worker", test => test with { ExpectsNoWorker = true },
            "the application only produces, so nothing has to take its jobs"),
        Value("--ignore", "COMMAND", Texts, (test, commands) => test with { Ignored = commands },
            "a Redis command that may be lost or stay away, such as 'INCR rooms:*'; may be repeated"),
        Switch("--must-serve", test => test with { MustServe = true },
            "every request must keep its status during the fault"),
        Value("--check-during", "COMMAND", Text, (test, command) => test with { CheckDuring = command },
            "must exit with 0; the fault lasts until it ends"),
        Value("--check", "COMMAND", Text, (test, command) => test with { Check = command },
            "must exit with 0 after each scenario"),
    ];

    public Row[] Server { get; }

    public Row[] Times { get; } =
    [
        Value("--max-wait", "TIME", ParseDuration, (test, time) => test with { MaxWait = time, IsMaxWaitGiven = true },
            "the longest that a request may take (2s). If you set it, a scenario whose wait cannot be measured is not judged"),
        Value("--back-within", "TIME", ParseDuration, (test, time) => test with { BackWithin = time },
            "how soon after the database's return it must work again (5s)"),
        Value("--outage", "TIME", ParseDuration, (test, time) => test with { Outage = time },
            "how long Redis is down in outage (4s) and cold-start (7s, or 20s for StackExchange.Redis)"),
        Value("--learn", "TIME", ParseDuration, (test, time) => test with { Learn = time },
            "how long the application is watched before the first fault (3s)"),
        Value("--start-timeout", "TIME", ParseDuration, (test, time) => test with { StartTimeout = time },
            "how long the application may take to start (2m)"),
    ];

    public Row[] Results { get; } =
    [
        Value("--junit", "FILE", ParseFile, (test, path) => test with { JUnitFile = path },
            "writes JUnit XML"),
        Value("--report", "FILE", ParseFile, (test, path) => test with { ReportFile = path },
            "writes an HTML report with a time axis for each scenario"),
        Value("--name", "NAME", Text, (test, name) => test with { Name = name },
            "names the application in both"),
        Switch("--verbose", test => test with { IsVerbose = true },
            "also lists a worker's commands, and the stack trace of its exit"),
    ];

    public Row Scenarios { get; }

    /// <summary>The rows apply in this order, so <c>--scenario</c> replaces the defaults of <c>--sentinel</c>.</summary>
    public IEnumerable<Row> All => [.. Application, .. Server, .. Times, .. Results, Scenarios];

    /// <summary>An option that was not given leaves the default of <see cref="AppTestOptions"/>.</summary>
    public AppTestOptions Read(ParseResult result, string[] application) => All
        .Where(row => IsGiven(result.GetResult(row.Option)))
        .Aggregate(new AppTestOptions(application), (test, row) => row.Apply(test, result));

    private static bool IsGiven(OptionResult? option) => option is { Implicit: false };

    private static Row Switch(string name, Func<AppTestOptions, AppTestOptions> apply, string description) =>
        new(new Option<bool>(name) { Description = description, Arity = ArgumentArity.Zero }, (test, _) => apply(test));

    /// <param name="parse">If it returns an array, the option may be repeated.</param>
    private static Row Value<T>(
        string name, string helpName, Func<ArgumentResult, T?> parse, Func<AppTestOptions, T, AppTestOptions> apply, string description,
        params string[] aliases)
    {
        var arity = typeof(T).IsArray ? ArgumentArity.OneOrMore : ArgumentArity.ExactlyOne;
        var option = new Option<T>(name, aliases) { HelpName = helpName, Description = description, CustomParser = parse, Arity = arity };
        return new(option, (test, result) => apply(test, result.GetRequiredValue(option)));
    }

    internal sealed record Row(Option Option, Func<AppTestOptions, ParseResult, AppTestOptions> Apply);
}
