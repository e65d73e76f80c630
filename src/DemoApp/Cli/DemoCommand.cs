using System.CommandLine;
using System.CommandLine.Parsing;
using DemoApp.Platform;
using DemoApp.Platform.Files;

namespace DemoApp.Cli;

/// <summary><c>demoapp</c> without a command starts the demo. It is the root of the tree, so its help is the overview.</summary>
internal sealed class DemoCommand : CliCommand
{
    private readonly Option<bool> version = new("--version") { Arity = ArgumentArity.Zero };
    private readonly Argument<string[]> unknownCommand = new("COMMAND");
    private readonly AppFolders folders;
    private readonly StartFlags flags;

    public DemoCommand(AppFolders folders, Func<StartOptions, Task<int>> run)
        : base("demoapp", "[FLAGS]", "starts the shop, the console and simulated clusters")
    {
        this.folders = folders;
        flags = new(folders);
        Add(version);
        Add(unknownCommand);
        Validators.Add(RefuseUnknownCommand);
        flags.AddTo(this);
        SetAction(async result => result.GetValue(version) ? VersionCommand.Print(result) : await run(flags.Read(result)));
    }

    public override string HelpText => $"""
        DemoApp {VersionInfo.Own.Version}: the database outage you can click

        {Help.List([this, .. Subcommands])}

        {Help.List(flags.Room, flags.Port, flags.Passcode, flags.Redis, flags.Context, flags.Namespace)}

        Examples
          demoapp --room --passcode my-passcode
          demoapp test --url http://localhost:5000/cart -- npm start

        Scripts use the HTTP API, which http://localhost:8080/swagger describes.
        Data is kept in {folders.Data}
        """;

    private void RefuseUnknownCommand(CommandResult result)
    {
        if (result.GetValue(unknownCommand) is [var word, ..])
        {
            var names = string.Join(", ", Subcommands.Select(command => command.Name));
            result.AddError($"'{word}' is not a command. Commands: {names}. Without one, the demo starts. See --help.");
        }
    }
}
