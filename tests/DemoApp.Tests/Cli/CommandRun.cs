using DemoApp.Cli;
using DemoApp.Composition;
using DemoApp.Platform.Files;
using DemoApp.Tester;

namespace DemoApp.Tests.Cli;

/// <summary>The outcome of a command line.</summary>
internal sealed record CommandRun(int ExitCode, string Output, string[] Errors)
{
    /// <summary>The handler that was called, such as <c>Check</c>. Null if none was.</summary>
    public string? Handler { get; private init; }

    public StartOptions? Start { get; private init; }

    public AppTestOptions? Test { get; private init; }

    public DrillOptions? Drill { get; private init; }

    public string? TeamsFile { get; private init; }

    public static Task<CommandRun> RunAsync(params string[] args) => RunAsync(AppFolders.Find(AppContext.BaseDirectory), args);

    /// <param name="handlersExitCode">What each handler returns.</param>
    public static async Task<CommandRun> RunAsync(AppFolders folders, string[] args, int handlersExitCode = 0)
    {
        using StringWriter output = new(), error = new();
        var run = new CommandRun(0, "", []);
        var commandLine = new CommandLine(folders, SettingCatalog.All)
        {
            Demo = start => RecordAsync(run with { Handler = "Demo", Start = start }),
            Test = test => RecordAsync(run with { Handler = "Test", Test = test }),
            Check = start => RecordAsync(run with { Handler = "Check", Start = start }),
            Drill = (start, drill) => RecordAsync(run with { Handler = "Drill", Start = start, Drill = drill }),
            Board = (start, file) => RecordAsync(run with { Handler = "Board", Start = start, TeamsFile = file }),
        };
        var code = await commandLine.RunAsync(args, output, error);
        var errors = error.ToString().Split(Environment.NewLine, StringSplitOptions.RemoveEmptyEntries);
        return run with { ExitCode = code, Output = output.ToString(), Errors = errors };

        Task<int> RecordAsync(CommandRun called)
        {
            run = called;
            return Task.FromResult(handlersExitCode);
        }
    }
}
