using System.Diagnostics;
using DemoApp.EndToEnd.Running;

namespace DemoApp.EndToEnd.Deployment.Own;

/// <summary>A redis-server on loopback that stores nothing.</summary>
internal sealed class PlainRedis : IDisposable
{
    private readonly int port = FreePort.Next();
    private Process? server;

    public string Address => $"127.0.0.1:{port}";

    public async Task StartAsync(params string[] options)
    {
        Dispose();
        server =
            Tool.Start("redis-server", ["--port", $"{port}", "--bind", "127.0.0.1", "--save", "", "--loglevel", "warning", .. options]);
        await Until.SeenAsync("redis-server", () => CallAsync("PING"), answer => answer.Error == "");
    }

    public Task<ToolAnswer> CallAsync(params string[] command) => Tool.RunAsync("redis-cli", ["-p", $"{port}", .. command]);

    public async Task SignalAsync(string signal) => (await Tool.RunAsync("kill", [$"-{signal}", $"{server!.Id}"])).Succeeded();

    public void Dispose()
    {
        server?.Kill();
        server?.WaitForExit();
        server?.Dispose();
    }
}
