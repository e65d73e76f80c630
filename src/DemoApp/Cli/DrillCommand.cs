using System.CommandLine;
using System.Globalization;

namespace DemoApp.Cli;

/// <summary><c>demoapp drill [N] [--list]</c> starts the lab with an incident to fix.</summary>
internal sealed class DrillCommand : Command
{
    /// <param name="list">Belongs to the root command, because only its options are told apart from settings.</param>
    /// <param name="run">Returns the exit code.</param>
    public DrillCommand(Option<bool> list, Func<ParseResult, DrillOptions, Task<int>> run)
        : base("drill")
    {
        var words = new Argument<string[]>("N");
        Arguments.Add(words);
        SetAction((result, _) => (result.GetValue(words), result.GetValue(list)) switch
        {
            (null or [], var isList) => run(result, new(null, isList)),
            ([var word], false) when int.TryParse(word, CultureInfo.InvariantCulture, out var number) => run(result, new(number, false)),
            _ => Task.FromResult(result.Fail("drill takes the number of a drill, or --list. Write: demoapp drill [N | --list]")),
        });
    }
}

/// <param name="Incident">Null for the next unsolved one.</param>
/// <param name="List">Whether to list the incidents instead of starting one.</param>
internal sealed record DrillOptions(int? Incident, bool List);
