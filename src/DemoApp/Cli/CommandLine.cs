using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Invocation;
using System.CommandLine.Parsing;
using DemoApp.Cli.Teams;
using DemoApp.Platform;
using DemoApp.Platform.Files;
using DemoApp.Platform.Settings;
using DemoApp.Tester;

namespace DemoApp.Cli;

/// <summary>Defines the command line and runs the command that it names. Without one, it starts the demo.</summary>
internal static class CommandLine
{
    /// <returns>The exit code.</returns>
    public static Task<int> RunAsync(
        string[] args, IReadOnlyList<Setting> settings, Func<StartOptions, Task> serve, Func<AppTestOptions, Task<int>> test,
        TextWriter? output = null, TextWriter? error = null)
    {
        output ??= Console.Out;
        error ??= Console.Error;
        if (args is ["help" or "--help" or "-h", TestCommand.CommandName, ..])
        {
            args = [TestCommand.CommandName, "--help"];
        }
        if (args is [TestCommand.CommandName, .. var testArguments])
        {
            // This command takes no settings, and has exit codes of its own.
            return TestCommand.RunAsync(testArguments, test, output, error);
        }
        return RunDemoAsync(args, settings, serve, output, error);
    }

    /// <summary>Runs any command but <c>test</c>.</summary>
    private static Task<int> RunDemoAsync(
        string[] args, IReadOnlyList<Setting> settings, Func<StartOptions, Task> serve, TextWriter output, TextWriter error)
    {
        var folders = AppFolders.Find(AppContext.BaseDirectory);
        var (room, force, list, version) = (Switch("--room"), Switch("--force"), Switch("--list"), Switch("--version"));
        var help = new HelpOption("--help", "-h", "-?", "/?") { Action = new HelpAction(folders) };
        var unknownCommand = new Argument<string[]>("command");
        var root = new Command("demoapp") { room, force, list, help, version, unknownCommand };
        var (flags, teams) = (new TargetFlags(), new TeamFlags());
        Array.ForEach<Option>([.. flags.Options, .. teams.Options], root.Add);
        var arguments = Arguments.Split(args, root.Options, settings);

        var check = new Command("check");
        check.SetAction((_, _) => ServeAsync(new(folders, arguments.Settings, Room: false) { IsCheck = true }));
        var drill = new DrillCommand(
            list, (result, options) => ServeAsync(new(folders, arguments.Settings, result.GetValue(room)) { Drill = options }));
        var manifests = new ManifestsCommand(force, teams, hasSettings: () => arguments.Settings.Count > 0);
        var board = new BoardCommand(
            (result, file) => ServeAsync(new(folders, arguments.Settings, result.GetValue(room)) { TeamsFile = file }));
        var versionCommand = new Command("version") { TreatUnmatchedTokensAsErrors = false };
        versionCommand.SetAction(PrintVersion);
        root.Add(check);
        root.Add(drill);
        root.Add(manifests);
        root.Add(board);
        root.Add(new Command("help") { Action = help.Action, TreatUnmatchedTokensAsErrors = false });
        root.Add(versionCommand);
        root.SetAction(async (result, _) =>
        {
            if (result.GetValue(version))
            {
                return PrintVersion(result);
            }
            return await ServeAsync(new(folders, arguments.Settings, result.GetValue(room)));
        });

        var parsed = root.Parse(arguments.Words, new() { ResponseFileTokenReplacer = null });
        // The flags come first, so that explicit settings win.
        arguments.Settings.InsertRange(0, flags.Read(parsed, arguments.Errors));
        // The host handles Ctrl-C and SIGTERM, and the caller reports exceptions.
        var invocation = parsed.InvocationConfiguration;
        (invocation.ProcessTerminationTimeout, invocation.EnableDefaultExceptionHandler) = (null, false);
        (invocation.Output, invocation.Error) = (output, error);

        var command = parsed.CommandResult.Command;
        AllowOnlyWith(force, manifests);
        Array.ForEach(teams.Options, flag => AllowOnlyWith(flag, manifests));
        AllowOnlyWith(list, drill);
        if (DescribeUnknownCommand(root, arguments.Words, parsed, unknownCommand) is { } commandError)
        {
            arguments.Errors.Insert(0, commandError);
        }

        if (arguments.Errors.Count == 0 || parsed.GetResult(help) is not null)
        {
            return parsed.InvokeAsync(invocation);
        }
        return Task.FromResult(parsed.Fail(arguments.Errors));

        async Task<int> ServeAsync(StartOptions start)
        {
            await serve(start);
            return Environment.ExitCode;
        }

        void AllowOnlyWith(Option option, Command owner)
        {
            if (parsed.GetResult(option) is { Implicit: false } && command != owner)
            {
                arguments.Errors.Add($"{option.Name} only works with the {owner.Name} command.");
            }
        }
    }

    /// <returns>Null if the command is known, or if there is none.</returns>
    private static string? DescribeUnknownCommand(Command root, List<string> words, ParseResult parsed, Argument<string[]> unknownCommand)
    {
        // The library takes a first word in brackets for a directive, and drops it.
        var word = words is [['[', ..] directive, ..] ? directive : parsed.GetValue(unknownCommand)?.FirstOrDefault();
        if (word is null)
        {
            return null;
        }

        var names = string.Join(", ", root.Subcommands.Select(known => known.Name).Prepend(TestCommand.CommandName));
        return $"'{word}' is not a command. Commands: {names}. Without one, the demo starts. See --help.";
    }

    /// <returns>The exit code 0.</returns>
    public static int Print(this ParseResult result, string text)
    {
        result.InvocationConfiguration.Output.WriteLine(text);
        return 0;
    }

    /// <returns>The exit code 1.</returns>
    public static int Fail(this ParseResult result, params IEnumerable<string> errors)
    {
        result.InvocationConfiguration.Error.WriteLine(string.Join(Environment.NewLine, errors));
        return 1;
    }

    private static Option<bool> Switch(string name) => new(name) { Arity = ArgumentArity.Zero, Recursive = true };

    private static int PrintVersion(ParseResult result) => result.Print($"{VersionInfo.Own}");

    /// <summary>Replaces the library's help, which knows neither the settings nor the flags that are short for them.</summary>
    private sealed class HelpAction(AppFolders folders) : SynchronousCommandLineAction
    {
        public override bool ClearsParseErrors => true;

        public override int Invoke(ParseResult parseResult)
        {
            var flagValues =
                parseResult.RootCommandResult.Command.Options.SelectMany(option => parseResult.GetResult(option)?.Tokens ?? []);
            var topic =
                parseResult.Tokens.Except(flagValues).FirstOrDefault(token => token.Type != TokenType.Option && token.Value != "help");
            return parseResult.Print(Help.GetText(topic?.Value, folders));
        }
    }
}

/// <summary>What the command line asks of the demo's start.</summary>
/// <param name="Settings">The arguments that go to the configuration.</param>
/// <param name="Room">Whether <c>--room</c> was given.</param>
internal sealed record StartOptions(AppFolders Folders, IReadOnlyList<string> Settings, bool Room)
{
    /// <summary>Null unless the command is <c>drill</c>.</summary>
    public DrillOptions? Drill { get; init; }

    /// <summary>The path of teams.json. Null unless the command is <c>board</c>.</summary>
    public string? TeamsFile { get; init; }

    /// <summary>Whether the command is <c>check</c>.</summary>
    public bool IsCheck { get; init; }
}
