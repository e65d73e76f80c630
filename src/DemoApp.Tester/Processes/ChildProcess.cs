using System.ComponentModel;
using System.Diagnostics;
using System.Text;

namespace DemoApp.Tester.Processes;

/// <summary>
/// Runs a command and keeps the end of its output. Disposing it sends SIGTERM to it and its children, and then kills them.
/// </summary>
internal sealed class ChildProcess : IAsyncDisposable
{
    private const string MarkerVariable = "DEMOAPP_TEST_ID";
    private static readonly TimeSpan GracePeriod = TimeSpan.FromSeconds(3), PollInterval = TimeSpan.FromMilliseconds(25);

    private readonly string marker = $"{Guid.NewGuid()}";
    private readonly Process process = new();
    private readonly OutputTail output = new();
    private readonly Task reading;
    private readonly TimeProvider time;

    /// <exception cref="AppTestException">The program cannot be started.</exception>
    public ChildProcess(IReadOnlyList<string> command, IReadOnlyDictionary<string, string> environment, TimeProvider time)
    {
        this.time = time;
        // On Windows, commands such as npm are scripts that only cmd finds.
        var start = process.StartInfo = OperatingSystem.IsWindows() ? new("cmd", ["/c", .. command]) : new(command[0], command.Skip(1));
        start.RedirectStandardInput = start.RedirectStandardOutput = start.RedirectStandardError = true;
        start.StandardOutputEncoding = start.StandardErrorEncoding = Encoding.UTF8;
        foreach (var (name, value) in environment.Append(new(MarkerVariable, marker)))
        {
            start.Environment[name] = value;
        }
        try
        {
            process.Start();
        }
        catch (Win32Exception e)
        {
            process.Dispose();
            throw new AppTestException($"Cannot start '{command[0]}': {new Win32Exception(e.NativeErrorCode).Message}.");
        }
        reading = Task.WhenAll(output.ReadAsync(process.StandardOutput), output.ReadAsync(process.StandardError));
    }

    /// <summary>A password to leave out of the output.</summary>
    public string? Secret { get; init; }

    /// <summary>Null while it runs.</summary>
    public int? ExitCode => process.HasExited ? process.ExitCode : null;

    /// <summary>Returns the last lines of its output under a heading, or nothing if it printed nothing.</summary>
    /// <param name="whose">Begins the heading.</param>
    public async Task<string[]> DescribeOutputAsync(string whose = "The command's")
    {
        if (process.HasExited)
        {
            // The last lines may still be in the pipe, and a child may keep the pipe open for good.
            await Task.WhenAny(reading, Task.Delay(TimeSpan.FromSeconds(1), time));
        }
        return output.GetLines() is [_, ..] lines ? [$"{whose} last output:", .. lines.Select(line => $"  | {Mask(line)}")] : [];

        string Mask(string line) => Secret is null ? line
            : line.Replace(Secret, "***", StringComparison.Ordinal).Replace(Uri.EscapeDataString(Secret), "***", StringComparison.Ordinal);
    }

    public async ValueTask DisposeAsync()
    {
        if (!OperatingSystem.IsWindows())
        {
            var family = await FindFamilyAsync();
            await SignalAsync("TERM", family);
            for (var began = time.GetTimestamp(); family.Any(IsRunning) && time.GetElapsedTime(began) < GracePeriod;)
            {
                await Task.Delay(PollInterval, time);
            }
            await SignalAsync("KILL", [.. family.Where(IsRunning).Union(await FindFamilyAsync())]);
        }
        try
        {
            process.Kill(entireProcessTree: true);
            process.WaitForExit(GracePeriod);
        }
        catch (Exception e) when (e is InvalidOperationException or Win32Exception or AggregateException)
        {
            // It has exited already, or belongs to another user.
        }
        process.Dispose();
    }

    /// <summary>.NET can send only SIGKILL, and every shell has <c>kill</c> built in.</summary>
    private static Task SignalAsync(string signal, int[] ids) =>
        ids is [] ? Task.CompletedTask : RunShellAsync($"kill -{signal} {string.Join(' ', ids)}");

    private static async Task<string> RunShellAsync(string line)
    {
        using var shell = Process.Start(new ProcessStartInfo("/bin/sh", ["-c", $"{line} 2>/dev/null"]) { RedirectStandardOutput = true })!;
        return await shell.StandardOutput.ReadToEndAsync();
    }

    /// <summary>
    /// Finds the process and its descendants. On Linux their environment identifies them, even if their parent has exited.
    /// </summary>
    private async Task<int[]> FindFamilyAsync()
    {
        List<int> family = process.HasExited ? [] : [process.Id];
        if (OperatingSystem.IsLinux())
        {
            return [.. family.Union(ParseIds(Directory.EnumerateDirectories("/proc").Select(Path.GetFileName)).Where(HasMarker))];
        }
        for (var i = 0; i < family.Count; i++)
        {
            family.AddRange(ParseIds((await RunShellAsync($"pgrep -P {family[i]}")).Split('\n')));
        }
        return [.. family];
    }

    private static IEnumerable<int> ParseIds(IEnumerable<string?> words) =>
        words.Select(word => int.TryParse(word, out var id) ? id : 0).Where(id => id > 0);

    private bool IsRunning(int id) => id == process.Id ? !process.HasExited
        : OperatingSystem.IsLinux() ? HasMarker(id) : Process.GetProcesses().Any(other => other.Id == id);

    private bool HasMarker(int id)
    {
        try
        {
            return File.ReadAllText($"/proc/{id}/environ").Contains($"{MarkerVariable}={marker}", StringComparison.Ordinal);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }
}
