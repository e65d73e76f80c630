using System.ComponentModel;
using System.Diagnostics;
using System.Text.RegularExpressions;
using Xunit;

namespace DemoApp.EndToEnd.Running;

/// <summary>What a command-line program answered. <see cref="ExitCode"/> is null when it was still running at the deadline and was ended.</summary>
internal sealed record ToolAnswer(int? ExitCode, string Output, string Error)
{
    public bool Hung => ExitCode is null;

    public ToolAnswer Succeeded()
    {
        Assert.True(ExitCode == 0, $"Exit code {ExitCode?.ToString() ?? "none, it hung"}. {Output} {Error}");
        return this;
    }
}

/// <summary>Runs a stranger's program. Where it is missing the test skips with its reason; under CI that is a failure.</summary>
internal static partial class Tool
{
    private const int FileNotFound = 2;

    public static async Task<ToolAnswer> RunAsync(
        string program, IReadOnlyList<string> arguments, TimeSpan? patience = null, IReadOnlyDictionary<string, string>? environment = null)
    {
        using var process = Start(program, arguments, environment);
        var output = process.StandardOutput.ReadToEndAsync();
        var error = process.StandardError.ReadToEndAsync();
        using var deadline = new CancellationTokenSource(patience ?? Until.Timeout);
        try
        {
            await process.WaitForExitAsync(deadline.Token);
            return new ToolAnswer(process.ExitCode, await output, EarlyMessageWarning().Replace(await error, ""));
        }
        catch (OperationCanceledException)
        {
            // A shell's child would keep the pipes open, and the output would never end.
            process.Kill(entireProcessTree: true);
            return new ToolAnswer(null, await output, await error);
        }
    }

    /// <summary>Skips the test unless the command succeeds, which shows that a library is installed.</summary>
    public static async Task RequireAsync(string program, params string[] arguments)
    {
        if ((await RunAsync(program, arguments)).ExitCode != 0)
        {
            MissingTool.Skip($"a library is missing for: {program} {string.Join(' ', arguments)}");
        }
    }

    public static Process Start(string program, IReadOnlyList<string> arguments, IReadOnlyDictionary<string, string>? environment = null)
    {
        var how = new ProcessStartInfo(program, arguments) { RedirectStandardOutput = true, RedirectStandardError = true, RedirectStandardInput = true };
        foreach (var (name, value) in environment ?? new Dictionary<string, string>())
        {
            how.Environment[name] = value;
        }
        try
        {
            var process = Process.Start(how)!;
            process.StandardInput.Close();
            return process;
        }
        catch (Win32Exception e) when (e.NativeErrorCode == FileNotFound)
        {
            MissingTool.Skip($"{program} is not installed");
            throw;
        }
    }

    /// <summary>
    /// On a busy machine, kubectl 1.30 to 1.33 may read the empty first message of an exec before it has a stream for it
    /// (kubernetes/kubernetes#131203). It then logs this line, which is not the command's output.
    /// </summary>
    [GeneratedRegex(@"^E.* websocket\.go:\d+\] Unknown stream id 1, discarding message\n", RegexOptions.Multiline)]
    private static partial Regex EarlyMessageWarning();
}
