using System.Diagnostics;
using System.Globalization;
using DemoApp.EndToEnd.Running;

namespace DemoApp.EndToEnd.Stories.Libraries;

/// <summary>A small program in tests/libraries that does its work with a library, and again when it is told to.</summary>
internal sealed class Library : IAsyncDisposable
{
    private static readonly string Folder = Path.Combine(Repository.Root, "tests", "libraries");
    private readonly Process process;
    private readonly Task<string> complaints;

    public Library(string file, int port)
    {
        Name = file;
        var interpreter = Path.GetExtension(file) switch
        {
            ".mjs" => "node",
            ".rb" => "ruby",
            // Debian's redis-py is several major versions behind.
            _ => file.StartsWith("redis-py", StringComparison.Ordinal) ? CondaTools.Find("python3") : "/usr/bin/python3",
        };
        var how = new ProcessStartInfo(interpreter, [file])
        {
            WorkingDirectory = Folder,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        how.Environment["TESTDB_PORT"] = port.ToString(CultureInfo.InvariantCulture);
        process = Process.Start(how)!;
        complaints = process.StandardError.ReadToEndAsync();
    }

    public string Name { get; }

    /// <returns>Its next line; what it complained of when it ended instead.</returns>
    public async Task<string> NextAsync()
    {
        using var patience = new CancellationTokenSource(Until.Timeout);
        return await process.StandardOutput.ReadLineAsync(patience.Token) ?? await complaints;
    }

    public async Task<string> TellAsync(string word)
    {
        await process.StandardInput.WriteLineAsync(word);
        await process.StandardInput.FlushAsync();
        return await NextAsync();
    }

    public async ValueTask DisposeAsync()
    {
        if (!process.HasExited)
        {
            process.Kill();
            await process.WaitForExitAsync();
        }
        process.Dispose();
    }
}
