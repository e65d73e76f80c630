using System.Diagnostics;

namespace DemoApp.Bench.Running;

internal static class Command
{
    /// <summary>Runs a command to its end and returns its output. An exit code other than 0 throws.</summary>
    public static async Task<string> RunAsync(string[] command, CancellationToken ct, string directory = "")
    {
        using var process = Process.Start(new ProcessStartInfo(command[0], command[1..])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            WorkingDirectory = directory,
        })!;
        await using var kill = ct.Register(() => process.Kill(entireProcessTree: true));
        var (output, error) = (process.StandardOutput.ReadToEndAsync(ct), process.StandardError.ReadToEndAsync(ct));
        await process.WaitForExitAsync(ct);
        return process.ExitCode == 0
            ? await output
            : throw new InvalidOperationException($"{string.Join(' ', command)} returned {process.ExitCode}: {await error}{await output}");
    }
}
