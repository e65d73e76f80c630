using System.Diagnostics;
using DemoApp.Features.TakeHome;
using Xunit;

namespace DemoApp.Tests.Features.TakeHome;

/// <summary>The program of the page to take home, as a reader copies it into an empty folder. It is built once.</summary>
public sealed class TakeawayProgram : IDisposable
{
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory();
    private readonly Lazy<Task> build;

    public TakeawayProgram()
    {
        File.WriteAllText(Path.Combine(folder.FullName, "takeaway.cs"), FindCode("#:package"));
        build = new(BuildAsync);
    }

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    /// <param name="onLine">Is called for each line as soon as the program prints it.</param>
    public async Task<(int ExitCode, string[] Lines)> RunAsync(string[] addresses, Action<string>? onLine = null)
    {
        await build.Value;
        using var process = Process.Start(Describe("dotnet", ["out/takeaway.dll", .. addresses]))!;
        var errors = process.StandardError.ReadToEndAsync(Ct);
        List<string> lines = [];
        while (await process.StandardOutput.ReadLineAsync(Ct) is { } line)
        {
            lines.Add(line);
            onLine?.Invoke(line);
        }
        await process.WaitForExitAsync(Ct);
        Assert.Equal("", await errors);
        return (process.ExitCode, [.. lines]);
    }

    /// <summary>Runs the commands that the page gives for trying the program.</summary>
    public Task<ProcessTextOutput> RunCommandsAsync() =>
        Process.RunAndCaptureTextAsync(Describe("bash", ["-c", FindCode("redis-server")]), Ct);

    public void Dispose() => folder.Delete(recursive: true);

    private static string FindCode(string start) => TakeawaysDocument.Create(null, new([], [], []), link: null, isSecureContext: true)
        .OfType<Block.Fold>().SelectMany(fold => fold.Blocks).OfType<Block.Code>()
        .Single(code => code.Text.StartsWith(start, StringComparison.Ordinal)).Text;

    private async Task BuildAsync()
    {
        var result = await Process.RunAndCaptureTextAsync(
            Describe("dotnet", ["build", "takeaway.cs", "--output", "out", "--disable-build-servers"]), Ct);
        Assert.True(result.ExitStatus.ExitCode == 0, result.StandardOutput);
        Assert.DoesNotContain(": warning ", result.StandardOutput, StringComparison.Ordinal);
    }

    private ProcessStartInfo Describe(string program, string[] arguments) => new(program, arguments)
    {
        WorkingDirectory = folder.FullName,
        RedirectStandardOutput = true,
        RedirectStandardError = true,
    };
}
