using System.CommandLine;

namespace DemoApp.Cli;

/// <summary>A command that words its own help and its own errors.</summary>
/// <param name="synopsis">What follows <c>demoapp</c> in the overview.</param>
internal class CliCommand(string name, string synopsis, string description) : Command(name, description)
{
    public string Synopsis => $"demoapp {synopsis}";

    /// <summary>Null if the overview says everything.</summary>
    public virtual string? HelpText => null;

    /// <summary>Words the error for an option of the demo's start that this command lacks. A setting counts as such an option.</summary>
    public virtual string DescribeUnsupported(string option) => $"{option} does not work with the {Name} command.";

    /// <summary>The command runs only if there are none.</summary>
    public virtual IEnumerable<string> FindErrors(ParseResult result) => result.Errors.Select(error => error.Message);

    /// <summary>Reports a wrong command line. The library would print the whole help below the errors.</summary>
    /// <returns>The exit code.</returns>
    public virtual int Refuse(ParseResult result, IEnumerable<string> errors) => result.Fail(errors);
}
