using System.CommandLine;
using System.CommandLine.Parsing;
using DemoApp.Tester;
using DemoApp.Tester.Output;

namespace DemoApp.Cli;

/// <summary><c>demoapp test [OPTIONS] -- COMMAND</c> tests whether an application survives the loss of its database.</summary>
internal sealed class TestCommand : CliCommand
{
    private const string Example = "demoapp test --url http://localhost:5000/cart -- dotnet run --project MyShop";
    private const int LabelWidth = 23;
    private const int HelpWidth = 112;

    private readonly TestOptions options = new();
    private readonly Argument<string[]> operands = new("COMMAND");

    public TestCommand(Func<AppTestOptions, Task<int>> run)
        : base("test", "test -- COMMAND", "tests whether your own application survives outages")
    {
        Add(operands);
        foreach (var row in options.All)
        {
            Add(row.Option);
        }
        SetAction(result => run(options.Read(result, GetApplication(result))));
    }

    public override string HelpText => $"""
        Starts your application, learns what it does with Redis, takes Redis away, and tells whether all of
        that works again.

          {Example}

        The command after -- gets REDIS_URL, REDIS_HOST, REDIS_PORT, REDIS_URLS (all clusters) and
        ConnectionStrings__redis in its environment. Every other address of Redis in your environment, .env files,
        appsettings files or user secrets is replaced too. They all keep your timeouts and retries. The test stops at a
        setting that may be Redis, and on Linux at a connection to another Redis. For lag-aware health checks the
        command also gets REDIS_API_URLS, REDIS_API_USER, REDIS_API_PASSWORD and REDIS_API_CA_FILE.
        Without a command or a worker, the test attaches to a running application that uses Redis at --port.

        The application
        {List(options.Application)}

        The server (testdb, which needs nothing installed)
        {List(options.Server)}

        Times
        {List(options.Times)}

        Results
        {List(options.Results)}

        Scenarios
        {List(options.Scenarios)}

        {ListScenarios(scenario => !scenario.FailsOver)}

        With --sentinel, these, and by name also {TestConflicts.GetNames(scenario => scenario.KeepsMaster)}
        {ListScenarios(scenario => scenario.FailsOver)}

        Exit code 0: every scenario passed. 1: one failed. 2: one was not judged, or the test could not be run.
        A scenario is not judged if the test has a doubt, such as missing writes or jobs that nobody takes.
        """;

    public override IEnumerable<string> FindErrors(ParseResult result)
    {
        var application = GetApplication(result);
        var hasSeparator = result.Tokens.Any(token => token.Type == TokenType.DoubleDash);
        var hasPortOrWorker = result.Tokens.Any(token => token is { Type: TokenType.Option, Value: "--port" or "--worker" });
        var needsCommand = hasSeparator || !hasPortOrWorker;
        if (needsCommand && application is [] or ["", ..])
        {
            return
            [
                $"Put the command that starts your application after --, for example:\n  {Example}",
                "To test an application that is running, leave out -- and set --port.",
            ];
        }

        // The library takes any word that it does not know for an operand, also before --.
        var unknown = (result.GetValue(operands) ?? []).SkipLast(application.Length);
        string[] errors = [.. unknown.Select(word => $"Unrecognized command or argument '{word}'."), .. base.FindErrors(result)];
        return errors.Length > 0 ? errors : TestConflicts.Find(options.Read(result, application));
    }

    public override string DescribeUnsupported(string option) => "test takes only its own options, and no settings.";

    /// <summary>The exit code 1 would read as a verdict.</summary>
    public override int Refuse(ParseResult result, IEnumerable<string> errors)
    {
        result.Fail([.. errors, "See demoapp test --help."]);
        return TestReport.NotRun;
    }

    private static string[] GetApplication(ParseResult result) =>
        [.. result.Tokens.SkipWhile(token => token.Type != TokenType.DoubleDash).Skip(1).Select(token => token.Value)];

    private static string List(params TestOptions.Row[] rows) => Help.List(rows.Select(row => row.Option), LabelWidth, HelpWidth);

    private static string ListScenarios(Func<Scenario, bool> filter) =>
        string.Join('\n', Scenario.All.Where(filter).Select(scenario => $"  {GetLabel(scenario),-LabelWidth}{scenario.Description}"));

    private static string GetLabel(Scenario scenario) => scenario switch
    {
        { IsDefault: true } => $"{scenario.Name} *",
        { RunsOnlyByName: true } => $"{scenario.Name} +",
        _ => scenario.Name,
    };
}
