using DemoApp.Cli;
using DemoApp.Composition;
using DemoApp.Tester;

namespace DemoApp.Tests.Cli;

/// <summary>The outcome of a command line.</summary>
/// <param name="Start">What the demo would be started with; null if it is not started.</param>
internal sealed record CommandRun(int ExitCode, string Output, string[] Errors, StartOptions? Start, AppTestOptions? Test)
{
    public static async Task<CommandRun> RunAsync(params string[] args)
    {
        using StringWriter output = new(), error = new();
        StartOptions? start = null;
        AppTestOptions? test = null;
        var code = await CommandLine.RunAsync(
            args, SettingCatalog.All, options => Task.FromResult(start = options), TestAsync, output, error);
        var errors = error.ToString().Split(Environment.NewLine, StringSplitOptions.RemoveEmptyEntries);
        return new(code, output.ToString(), errors, start, test);

        Task<int> TestAsync(AppTestOptions options)
        {
            test = options;
            return Task.FromResult(0);
        }
    }
}
