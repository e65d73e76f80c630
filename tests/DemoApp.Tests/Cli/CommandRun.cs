using DemoApp.Cli;

namespace DemoApp.Tests.Cli;

/// <summary>The outcome of a command line.</summary>
/// <param name="Start">What the demo would be started with; null if it is not started.</param>
internal sealed record CommandRun(int ExitCode, string Output, string[] Errors, StartOptions? Start)
{
    public static async Task<CommandRun> RunAsync(params string[] args)
    {
        using StringWriter output = new(), error = new();
        StartOptions? start = null;
        var code = await Commands.RunAsync(args, options => Task.FromResult(start = options), output, error);
        return new(code, output.ToString(), error.ToString().Split(Environment.NewLine, StringSplitOptions.RemoveEmptyEntries), start);
    }
}
