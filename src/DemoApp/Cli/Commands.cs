using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Invocation;
using System.CommandLine.Parsing;
using DemoApp.Platform;
using DemoApp.Platform.Files;
using DemoApp.Platform.Settings;
using DemoApp.Tester;

namespace DemoApp.Cli;

/// <summary>Defines the command line and runs the command that it names. Without one, it starts the demo.</summary>
internal static class Commands
{
    /// <returns>The exit code.</returns>
    public static Task<int> RunAsync(
        string[] args, IReadOnlyList<Setting> settings, Func<StartOptions, Task> serve, Func<AppTestOptions, Task<int>> test,
        TextWriter? output = null, TextWriter? error = null)
    {
        if (args is ["help" or "--help" or "-h", TestCommand.CommandName, ..])
        {
            args = [TestCommand.CommandName, "--help"];
        }
        if (args is [TestCommand.CommandName, .. var testArguments])
        {
            // This command takes no settings, and has exit codes of its own.
            return TestCommand.RunAsync(testArguments, test, output ?? Console.Out, error ?? Console.Error);
        }
        var folders = AppFolders.Find(AppContext.BaseDirectory);
        var (room, force, list, version) = (Switch("--room"), Switch("--force"), Switch("--list"), Switch("--version"));
        var help = new HelpOption("--help", "-h", "-?", "/?") { Action = new HelpAction(folders) };
        var unknownCommand = new Argument<string[]>("command");
        var root = new Command("demoapp") { room, force, list, help, version, unknownCommand };
        var flags = new TargetFlags();
        Array.ForEach(flags.Options, root.Add);
        var arguments = Arguments.Split(args, root.Options, settings);
        var manifests = new ManifestsCommand(force, hasSettings: () => arguments.Settings.Count > 0);
        var drill = new DrillCommand(list, async (result, options) =>
        {
            await serve(new(folders, arguments.Settings, result.GetValue(room)) { Drill = options });
            return Environment.ExitCode;
        });
        var check = new Command("check");
        check.SetAction(async (_, _) =>
        {
            await serve(new(folders, arguments.Settings, Room: false) { IsCheck = true });
            return Environment.ExitCode;
        });
        root.Add(check);
        root.Add(drill);
        root.Add(manifests);
        root.Add(new Command("help") { Action = help.Action, TreatUnmatchedTokensAsErrors = false });
        root.Add(new Command("version") { TreatUnmatchedTokensAsErrors = false });
        root.Subcommands[^1].SetAction(PrintVersion);
        root.SetAction(async (result, _) =>
        {
            if (result.GetValue(version))
            {
                return PrintVersion(result);
            }
            arguments.Unknown.ForEach(message => result.InvocationConfiguration.Error.WriteLine($"Ignored: {message}"));
            await serve(new(folders, arguments.Settings, result.GetValue(room)));
            return Environment.ExitCode;
        });

        var parsed = root.Parse(arguments.Words, new() { ResponseFileTokenReplacer = null });
        // The flags come first, so that explicit settings win.
        arguments.Settings.InsertRange(0, flags.Read(parsed, arguments.Errors));
        // The host handles Ctrl-C and SIGTERM, and the caller reports exceptions.
        var invocation = parsed.InvocationConfiguration;
        (invocation.ProcessTerminationTimeout, invocation.EnableDefaultExceptionHandler) = (null, false);
        (invocation.Output, invocation.Error) = (output ?? Console.Out, error ?? Console.Error);
        var command = parsed.CommandResult.Command;
        if (parsed.GetValue(force) && command != manifests)
        {
            arguments.Unknown.Add($"{force.Name} only works with the {manifests.Name} command.");
        }
        if (parsed.GetValue(list) && command != drill)
        {
            arguments.Unknown.Add($"{list.Name} only works with the {drill.Name} command.");
        }
        List<string> errors = [.. arguments.Errors, .. arguments.Unknown];
        // The library takes a first word in brackets for a directive, and drops it.
        var unknownWords = arguments.Words is [['[', ..] directive, ..] ? [directive] : parsed.GetValue(unknownCommand);
        if (unknownWords is [var word, ..])
        {
            var names = string.Join(", ", root.Subcommands.Select(known => known.Name).Prepend(TestCommand.CommandName));
            errors.Insert(0, $"'{word}' is not a command. Commands: {names}. Without one, the demo starts. See --help.");
        }
        // Unknown options do not stop the demo's start, because the first release started with them.
        var starts = command == root && !parsed.GetValue(version) && unknownWords is null or [] && arguments.Errors.Count == 0;
        return errors.Count == 0 || starts || parsed.GetResult(help) is not null
            ? parsed.InvokeAsync(invocation) : Task.FromResult(parsed.Fail(errors));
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

    /// <summary>Whether the command is <c>check</c>.</summary>
    public bool IsCheck { get; init; }
}
