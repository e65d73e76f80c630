using System.Diagnostics;

namespace DemoApp.Tests.Features.Shop;

/// <summary>A real redis-server on a free port. Where there is none the test skips with its reason; CI may not skip.</summary>
internal sealed class RedisServer : IShopDatabase, IDisposable
{
    private Process? process;

    public RedisServer()
    {
        Port = FreePort.Next();
        Start();
    }

    public int Port { get; }

    public static Task<IShopDatabase> StartAsync() => Task.FromResult<IShopDatabase>(new RedisServer());

    /// <summary>Returns when the server listens: a client that comes earlier is refused, and connects at some later time.</summary>
    public static Process Launch(IEnumerable<string> settings)
    {
        string[] arguments = ["--bind", "127.0.0.1", "--save", "", "--appendonly", "no", "--dir", Path.GetTempPath(), .. settings];
        var server = Process.Start(new ProcessStartInfo(PathTools.Find("redis-server"), arguments) { RedirectStandardOutput = true })!;
        var log = "";
        while (!log.Contains("ready to accept connections", StringComparison.OrdinalIgnoreCase))
        {
            log += (server.StandardOutput.ReadLine() ?? throw new InvalidOperationException($"redis-server ended:\n{log}")) + "\n";
        }
        _ = server.StandardOutput.BaseStream.CopyToAsync(Stream.Null);
        return server;
    }

    public void Start() => process = Launch(["--port", $"{Port}"]);

    public void Stop()
    {
        if (process is { HasExited: false })
        {
            process.Kill();
            process.WaitForExit();
        }
        process?.Dispose();
        process = null;
    }

    public void Freeze() => process!.Signal(Signals.Stop);

    public void Thaw() => process!.Signal(Signals.Continue);

    public void Dispose() => Stop();

    public ValueTask DisposeAsync()
    {
        Stop();
        return ValueTask.CompletedTask;
    }
}
