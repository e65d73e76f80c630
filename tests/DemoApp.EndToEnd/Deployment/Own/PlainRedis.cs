using System.Diagnostics;
using System.Runtime.InteropServices;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Deployment.Own;

/// <summary>A redis-server on loopback that stores nothing.</summary>
internal sealed class PlainRedis : IDisposable
{
    private readonly int port = FreePort.Next();
    private Process? server;

    public string Address => $"127.0.0.1:{port}";

    public Task StartAsync(params string[] options) => LaunchAsync(["--save", "", .. options]);

    /// <summary>A Sentinel starts only with a file that it can rewrite.</summary>
    public async Task StartSentinelAsync(string configuration)
    {
        var file = Repository.Output("logs", $"sentinel-{port}.conf");
        await File.WriteAllTextAsync(file, configuration);
        await LaunchAsync([file, "--sentinel"]);
    }

    public Task<ToolAnswer> CallAsync(params string[] command) => Tool.RunAsync("redis-cli", ["-p", $"{port}", .. command]);

    public void Signal(PosixSignal signal) => Assert.True(server!.Signal(signal), "redis-server had already ended.");

    public void Dispose()
    {
        server?.Kill();
        server?.WaitForExit();
        server?.Dispose();
    }

    private async Task LaunchAsync(string[] arguments)
    {
        Dispose();
        server = Tool.Start("redis-server", [.. arguments, "--port", $"{port}", "--bind", "127.0.0.1", "--loglevel", "warning"]);
        await Until.SeenAsync("redis-server", () => CallAsync("PING"), answer => answer.Error == "");
    }
}
