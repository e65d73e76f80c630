using System.CommandLine;

namespace DemoApp.Cli;

internal static class ParseResultExtensions
{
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
}
