using System.Globalization;
using System.Runtime.CompilerServices;
using DemoApp.Bench.Measuring;

namespace DemoApp.Bench.Databases;

/// <summary>testdb at its endpoint, with a peer that gets all writes, against the bare Garnet behind it and against redis-server: in turns, in one run.</summary>
internal sealed class Throughput : IMeasurement
{
    private const int Rounds = 8;
    private const string Script = "EVAL";
    private static readonly (int Pipeline, int Requests)[] Loads = [(1, 60_000), (16, 400_000)];
    private static readonly string[] Eval = [Script, "return redis.call('SET', KEYS[1], ARGV[1])", "1", "key:__rand_int__", "value"];

    /// <summary>
    /// All rounds of one command come before the next. In a mixed round, the snapshot that the writes cause falls on the same command every time.
    /// </summary>
    private static readonly string[] Turns = ["set", "get", "incr", "lpush,rpop", Script];

    /// <summary>The least of bare Garnet's, which runs no scripts here.</summary>
    private static readonly (string Test, double? Least)[] Tests = [("GET", 0.8), ("SET", 0.4), ("INCR", 0.4), ("LPUSH", 0.4), ("RPOP", 0.4), (Script, null)];

    public string Name => "throughput";

    public string Title => "testdb compared with Garnet and redis-server";

    public string Method =>
        $"redis-benchmark with 50 connections. For each command the servers take turns, {Rounds} rounds after one to warm up; the rate is all " +
        "requests divided by all their time. testdb also writes its logs and snapshots, and replicates every write to a second cluster.";

    public async IAsyncEnumerable<Figure> RunAsync([EnumeratorCancellation] CancellationToken ct)
    {
        await using var testdb = await Server.SitesAsync(2, ct);
        await using var bare = await Server.BareGarnetAsync(ct);
        await using var redis = await Server.RedisAsync(ct);
        foreach (var (pipeline, requests) in Loads)
        {
            var seen = new Dictionary<(Server, string), List<double>>();
            foreach (var turn in Turns.SelectMany(turn => Enumerable.Repeat(turn, 1 + Rounds)))
            {
                foreach (var server in (Server[])[testdb, bare, redis])
                {
                    if (turn != Script)
                    {
                        foreach (var (test, rate) in await RedisBenchmark.RunAsync(server.Ports[0], pipeline, requests, turn, ct))
                        {
                            Add(server, test, rate);
                        }
                    }
                    else if (server != bare)
                    {
                        Add(server, Script, await RedisBenchmark.RunAsync(server.Ports[0], pipeline, requests / 4, Eval, ct));
                    }
                }
            }
            foreach (var (test, least) in Tests)
            {
                var ours = Rate(testdb, test);
                var what = string.Create(CultureInfo.InvariantCulture, $"{test}, pipeline {pipeline}");
                if (least is not null)
                {
                    yield return new($"{what}: testdb / Garnet", ours / Rate(bare, test), "", least) { IsLeast = true };
                }
                yield return new($"{what}: testdb / redis-server", ours / Rate(redis, test), "", null);
                yield return new($"{what}: testdb", ours, "/s", null);
            }

            double Rate(Server server, string test) => 1 / seen[(server, test)].Skip(1).Average(rate => 1 / rate);

            void Add(Server server, string test, double rate) =>
                (seen.TryGetValue((server, test), out var rates) ? rates : seen[(server, test)] = []).Add(rate);
        }
    }
}
