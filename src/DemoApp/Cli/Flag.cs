using System.CommandLine;

namespace DemoApp.Cli;

/// <summary>An option with a value. It collects all its occurrences, so that its command can say what is wrong with a second one.</summary>
internal sealed class Flag : Option<string[]>
{
    public Flag(string name, string helpName, string description)
        : base(name)
    {
        HelpName = helpName;
        Example = helpName;
        Description = description;
    }

    /// <summary>The value that an error suggests.</summary>
    public string Example { get; init; }
}
