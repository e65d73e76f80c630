using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;
using DemoApp.Bench.Running;

namespace DemoApp.Bench.Measurements;

/// <summary>Runs redis-benchmark against testdb, which replicates to a second site, and against redis-server, in turns.</summary>
internal static class TestdbThroughput
{
    private static readonly int Requests = Runs.Size(30_000, quick: 1000), Rounds = Runs.Size(3, quick: 1);

    /// <summary>The order gives GET and RPOP something to find.</summary>
    private static readonly string[][] Commands =
    [
        ["SET", "key:__rand_int__", "value"], ["GET", "key:__rand_int__"], ["INCR", "counter:__rand_int__"],
        ["LPUSH", "list", "value"], ["RPOP", "list"],
        ["EVAL", "return redis.call('SET', KEYS[1], ARGV[1])", "1", "key:__rand_int__", "value"],
    ];

    public static async Task<Figure[]> MeasureAsync(CancellationToken ct)
    {
        await using var redis = await Servers.RedisAsync(ct);
        // The arguments ask for two sites of three nodes. The program prints their ports.
        await using var sites = await Servers.StartAsync(
            "testdb",
            server => [Repository.Executable("tests/DemoApp.Lab.Site"), server.Folder, "2", "3"],
            server => server.WaitUntilAsync("its ports", () => Task.FromResult(!server.Output.IsEmpty), ct));
        var testdb = int.Parse(sites.Output.First().Split(' ')[0], CultureInfo.InvariantCulture);

        List<(string Command, double Ours, double Theirs)> rates = [];
        foreach (var command in Commands)
        {
            List<(double Ours, double Theirs)> rounds = [];
            for (var round = 0; round <= Rounds; round++)
            {
                rounds.Add((await RateAsync(testdb, command, ct), await RateAsync(redis.Port, command, ct)));
            }
            // The first round warms up. The harmonic mean is all requests divided by all their time, pauses for snapshots included.
            rates.Add((command[0], 1 / rounds.Skip(1).Average(r => 1 / r.Ours), 1 / rounds.Skip(1).Average(r => 1 / r.Theirs)));
            Console.WriteLine($"  {command[0]}: {rates[^1].Ours:0} versus {rates[^1].Theirs:0} a second");
        }
        var (name, ours, theirs) = rates.MinBy(rate => rate.Ours / rate.Theirs);
        var note = $"{name}: {ours:N0} versus {theirs:N0}";
        // The first of the three warms up.
        await PushTimeAsync(testdb, workers: 200, ct);
        var (few, many) = (await PushTimeAsync(testdb, workers: 200, ct), await PushTimeAsync(testdb, workers: 2000, ct));
        return
        [
            Figure.WithoutLimit("commands a second, testdb versus redis-server", ours / theirs, "×", note),
            Figure.WithoutLimit(
                "time of a push to testdb, with 2,000 versus 200 waiting workers", many / few, "×", $"{many:0} versus {few:0} µs"),
        ];
    }

    /// <summary>Returns the median time of a push, in microseconds, while workers wait for the list in BLPOP.</summary>
    private static async Task<double> PushTimeAsync(int port, int workers, CancellationToken ct)
    {
        var (sockets, times, reply) = (new List<Socket>(), new List<double>(), new byte[256]);
        var list = $"jobs:{Guid.NewGuid()}";
        try
        {
            // The last connection pushes.
            while (sockets.Count <= workers)
            {
                sockets.Add(new(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true });
                await sockets[^1].ConnectAsync(IPAddress.Loopback, port, ct);
                await AskAsync(sockets.Count <= workers ? $"PING\r\nBLPOP {list} 0" : "PING");
            }

            while (times.Count < 100)
            {
                var started = Stopwatch.GetTimestamp();
                await AskAsync($"RPUSH {list} job");
                times.Add(Stopwatch.GetElapsedTime(started).TotalMicroseconds);
            }

            return times.Median();
        }
        finally
        {
            sockets.ForEach(socket => socket.Dispose());
        }

        async Task AskAsync(string commands)
        {
            await sockets[^1].SendAsync(Encoding.ASCII.GetBytes($"{commands}\r\n"), ct);
            if (await sockets[^1].ReceiveAsync(reply, ct) == 0 || reply[0] == '-')
            {
                throw new InvalidOperationException($"testdb refused {commands}. Raise the limit of open files (ulimit -n).");
            }
        }
    }

    /// <summary>redis-benchmark ends with an error code at the first error reply, so no failed command counts.</summary>
    private static async Task<double> RateAsync(int port, string[] command, CancellationToken ct)
    {
        var csv = await Command.RunAsync(
            ["redis-benchmark", "-h", "127.0.0.1", "-p", $"{port}", "-c", "50", "-n", $"{Requests}", "-r", "100000", "--csv", .. command],
            ct);
        return double.Parse(csv.TrimEnd().Split('\n')[^1].Split("\",\"")[1], CultureInfo.InvariantCulture);
    }
}
