using System.Collections.Concurrent;
using System.Diagnostics;
using DemoApp.EndToEnd.Running;

namespace DemoApp.EndToEnd.Stories.Clients;

/// <summary>Runs real Redis clients at the same time, each with its defaults and with DemoApp's advice.</summary>
internal sealed class ClientFleet : IAsyncDisposable
{
    private static readonly string Folder = Path.Combine(Repository.Root, "tests", "libraries", "advice");

    private readonly CancellationTokenSource stop = new();
    private readonly ConcurrentQueue<string> output = new();
    private readonly List<Process> processes = [];
    private readonly List<Task> running = [];

    public ClientFleet(IReadOnlyList<int> ports)
    {
        var environment = new Dictionary<string, string> { ["TESTDB_PORT"] = $"{ports[0]}", ["SECOND_TESTDB_PORT"] = $"{ports[1]}" };
        (string Program, string File, string Argument)[] commands =
        [
            ("node", "clients.mjs", ""), (CondaTools.Find("python3"), "redis-py.py", ""), ("ruby", "clients.rb", ""),
            ("php", "phpredis.php", "defaults"), ("php", "phpredis.php", "timeout"),
        ];
        foreach (var (program, file, argument) in commands)
        {
            var process = Tool.Start(program, [Path.Combine(Folder, file), argument], environment);
            processes.Add(process);
            running.AddRange(ReadAsync(process.StandardOutput), ReadAsync(process.StandardError));
        }
        running.Add(Task.Run(() => DotNetClients.RunAsync(ports, Log, stop.Token)));
    }

    public RequestLog Log { get; } = new();

    /// <summary>What the clients printed besides their requests, such as the error that ended one.</summary>
    public string Output => string.Join('\n', output);

    /// <summary>Skips the test if a client is not installed.</summary>
    public static async Task RequireAsync()
    {
        _ = CondaTools.Find("python3");
        if (!Directory.Exists(Path.Combine(Folder, "..", "node_modules", "ioredis")))
        {
            MissingTool.Skip("ioredis is not installed; run npm ci in tests/libraries");
        }
        await Tool.RequireAsync("ruby", "-e", "require 'redis'");
        await Tool.RequireAsync("php", "--ri", "redis");
    }

    public async ValueTask DisposeAsync()
    {
        await stop.CancelAsync();
        processes.ForEach(process => process.Kill());
        await Task.WhenAll(running);
        processes.ForEach(process => process.Dispose());
        stop.Dispose();
    }

    private async Task ReadAsync(StreamReader reader)
    {
        while (await reader.ReadLineAsync() is { } line)
        {
            if (!Log.TryAdd(line))
            {
                output.Enqueue(line);
            }
        }
    }
}
