using System.Diagnostics;
using System.Runtime.InteropServices;

namespace DemoApp.EndToEnd.Running;

/// <summary>Runs the program as a process of its own, as a user starts it.</summary>
internal sealed class ChildProcessHost : IProgramHost
{
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(15);

    private readonly Lines lines;

    /// <param name="surroundings">A command that ends by starting the one after it.</param>
    public ChildProcessHost(IReadOnlyList<string> surroundings, IReadOnlyList<string> arguments, string home, TextWriter log)
    {
        List<string> command = [.. surroundings];
        if (OperatingSystem.IsLinux())
        {
            // A shell that runs its children in the background has them ignore Ctrl-C; a user's terminal has not.
            command.AddRange("env", "--default-signal=INT");
        }
        if (Repository.Program.EndsWith(".dll", StringComparison.Ordinal))
        {
            command.Add("dotnet");
        }
        command.AddRange([Repository.Program, .. arguments]);
        Process = Tool.Start(command[0], command[1..], new Dictionary<string, string> { ["HOME"] = home, ["DOTNET_NOLOGO"] = "1" });
        lines = new Lines(Process, log);
        Exit = WaitForExitAsync();
    }

    public Process Process { get; }

    public string Output => lines.Text;

    public Task<int> Exit { get; }

    public Task InterruptAsync()
    {
        Process.Signal(PosixSignal.SIGINT);
        return Task.CompletedTask;
    }

    public async ValueTask DisposeAsync()
    {
        if (!Process.HasExited)
        {
            Process.Signal(PosixSignal.SIGTERM);
            await ((Task)Exit).WaitAsync(StopTimeout).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        lines.Dispose();
    }

    private async Task<int> WaitForExitAsync()
    {
        await Process.WaitForExitAsync();
        return Process.ExitCode;
    }
}
