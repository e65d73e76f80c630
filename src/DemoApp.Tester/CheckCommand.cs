using DemoApp.Tester.Processes;

namespace DemoApp.Tester;

/// <param name="Failures">Empty if the check has passed.</param>
/// <param name="Output">The last lines of a check that has failed.</param>
internal sealed record CheckResult(string[] Failures, string[] Output);

/// <summary>Runs the user's <c>--check</c> or <c>--check-during</c> in a shell.</summary>
/// <param name="Command">Null if the option is not set.</param>
/// <param name="Subject">Begins a sentence about it.</param>
internal sealed record CheckCommand(string? Command, string Option, string Subject)
{
    /// <exception cref="AppTestException">The shell cannot run it.</exception>
    public async Task<CheckResult> RunAsync(TestLab lab, Scenario scenario, StallMonitor stalls, CancellationToken ct)
    {
        if (Command is null)
        {
            return new([], []);
        }
        await using var process = lab.Start(StartInfo.ForShell(Command), scenario);
        await stalls.WaitAsync(lab, () => process.ExitCode is not null, lab.Options.StartTimeout, ct);
        if (process.ExitCode is 0)
        {
            return new([], []);
        }
        var output = await process.DescribeOutputAsync("The check's");
        return process.ExitCode switch
        {
            null => new([$"{Subject} did not end within {Wording.Format(lab.Options.StartTimeout)} (--start-timeout)."], output),
            // A shell exits with these if it cannot run the command, which says nothing about the application.
            126 or 127 => throw new AppTestException(string.Join('\n', [$"{Option} cannot be run.", .. output])),
            var code => new([$"{Subject} exited with code {code}."], output),
        };
    }
}
