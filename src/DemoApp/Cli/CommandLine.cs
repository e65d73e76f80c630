using System.CommandLine;
using System.CommandLine.Help;
using DemoApp.Platform.Files;
using DemoApp.Platform.Settings;
using DemoApp.Tester;

namespace DemoApp.Cli;

/// <summary>The tree of commands. Each handler gets what its command has parsed, and returns the exit code.</summary>
internal sealed class CommandLine(AppFolders folders, IReadOnlyList<Setting> settings)
{
    public required Func<StartOptions, Task<int>> Demo { get; init; }

    public required Func<AppTestOptions, Task<int>> Test { get; init; }

    public required Func<StartOptions, Task<int>> Check { get; init; }

    public required Func<StartOptions, DrillOptions, Task<int>> Drill { get; init; }

    /// <summary>Also gets the path of teams.json.</summary>
    public required Func<StartOptions, string, Task<int>> Board { get; init; }

    /// <returns>The exit code.</returns>
    public async Task<int> RunAsync(string[] args, TextWriter output, TextWriter error)
    {
        var help = new Help(folders);
        var root = new DemoCommand(folders, Demo)
        {
            new TestCommand(Test),
            new CheckCommand(folders, Check),
            new DrillCommand(folders, Drill),
            new ManifestsCommand(),
            new BoardCommand(folders, Board),
            new CliCommand("help", "help COMMAND", "explains a command; \"help settings\" lists settings")
            {
                Action = help, Arguments = { new Argument<string[]>("COMMAND") },
            },
            new VersionCommand(folders),
            new HelpOption("--help", "-h", "-?", "/?") { Action = help },
        };

        var reader = new ArgumentReader(root, settings);
        var result = root.Parse(reader.Read(args), new() { ResponseFileTokenReplacer = null });
        var invocation = result.InvocationConfiguration;
        invocation.Output = output;
        invocation.Error = error;
        // The hosts handle Ctrl-C and SIGTERM, and the caller reports exceptions.
        invocation.ProcessTerminationTimeout = null;
        invocation.EnableDefaultExceptionHandler = false;

        string[] errors = [.. reader.Errors, .. reader.Command.FindErrors(result)];
        if (errors.Length > 0 && result.Action != help)
        {
            return reader.Command.Refuse(result, errors);
        }
        return await result.InvokeAsync(invocation);
    }
}
