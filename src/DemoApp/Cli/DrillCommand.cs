using System.CommandLine;
using System.Globalization;
using DemoApp.Platform.Files;

namespace DemoApp.Cli;

/// <summary><c>demoapp drill [N] [--list]</c> starts the lab with an incident to fix.</summary>
internal sealed class DrillCommand : CliCommand
{
    private readonly Argument<string[]> number = new("N") { Description = "the number of a drill (default: the next unsolved one)" };
    private readonly Option<bool> list = new("--list") { Description = "lists the drills and your best times", Arity = ArgumentArity.Zero };
    private readonly StartFlags flags;

    public DrillCommand(AppFolders folders, Func<StartOptions, DrillOptions, Task<int>> run)
        : base("drill", "drill [N]", "hides a fault for you to find and fix with kubectl")
    {
        flags = new(folders);
        flags.Room.Description = "lets a class submit diagnoses from their phones";
        flags.AddTo(this);
        Add(number);
        Add(list);
        SetAction(async result => Read(result) is { } options
            ? await run(flags.Read(result), options)
            : result.Fail("drill takes the number of a drill, or --list. Write: demoapp drill [N | --list]"));
    }

    public override string HelpText => $"""
        Usage: demoapp drill [N] [FLAGS]

        Starts the simulated clusters, and breaks them without saying how. You find and
        fix the fault with kubectl in a second terminal, and DemoApp checks your fix.
        The page /drill has hints. An unfinished drill resumes at the next start.

        {Help.List(number, list, flags.Room, flags.Port, flags.Passcode)}

        Examples
          demoapp drill
          demoapp drill 3 --room
        """;

    private DrillOptions? Read(ParseResult result) => (result.GetValue(number), result.GetValue(list)) switch
    {
        (null or [], var isList) => new(Incident: null, isList),
        ([var word], false) when int.TryParse(word, CultureInfo.InvariantCulture, out var incident) => new(incident, List: false),
        _ => null,
    };
}

/// <param name="Incident">Null for the next unsolved one.</param>
/// <param name="List">Whether to list the incidents instead of starting one.</param>
internal sealed record DrillOptions(int? Incident, bool List);
