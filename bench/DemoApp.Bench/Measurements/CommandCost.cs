using System.Diagnostics;
using DemoApp.Bench.Load;
using DemoApp.Bench.Running;

namespace DemoApp.Bench.Measurements;

/// <summary>Times the commands that Redis documents as constant or logarithmic, and again with ten times the data.</summary>
internal static class CommandCost
{
    private const int Repeats = 50;

    private static readonly int Size = Runs.Size(20_000, quick: 2000), Rounds = Runs.Size(15, quick: 1);

    /// <summary>Commands that are joined by " ; " are timed together, so that the second undoes the first.</summary>
    private static readonly string[] Commands =
    [
        "DBSIZE", "INFO", "RANDOMKEY", "SCAN 0", "GET key:7", "SET key:7 v EX 9999", "TTL key:7", "TYPE hash", "MEMORY USAGE hash",
        "EXPIRE hash 9999 ; PERSIST hash", "STRLEN text", "GETRANGE text 7 9", "GETBIT text 7", "PFADD visitors a", "PFCOUNT visitors",
        "HGET hash 7", "HLEN hash", "HSET hash new v ; HDEL hash new", "HINCRBY hash n 1", "HRANDFIELD hash 5", "HSCAN hash 0",
        "SISMEMBER set 7", "SCARD set", "SADD set new ; SREM set new", "SPOP set", "SRANDMEMBER set -5", "SSCAN set 0",
        "LLEN list", "LINDEX list -1", "LRANGE list 0 9", "LPUSH list v ; RPOP list", "RPUSH list v ; LTRIM list 1 -1", "LSET list 0 v",
        "ZSCORE sorted 7", "ZRANK sorted 1777", "ZREVRANK sorted 7", "ZCOUNT sorted 7 +inf", "ZRANGE sorted 1000 1009",
        "ZRANGEBYSCORE sorted -inf +inf LIMIT 0 1", "ZREVRANGEBYSCORE sorted +inf -inf LIMIT 0 1", "ZINCRBY sorted 1 7",
        "ZADD sorted -1 new ; ZPOPMIN sorted", "ZADD sorted -1 new ; ZREMRANGEBYSCORE sorted -1 -1", "ZRANDMEMBER sorted", "ZSCAN sorted 0",
        "ZLEXCOUNT names [7 +", "ZRANGEBYLEX names [7 + LIMIT 0 1", "GEOSEARCH places FROMLONLAT 0 0 BYRADIUS 1 km",
    ];

    private static readonly string[] StringPatches = ["APPEND text x", "SETRANGE text 7 x", "SETBIT text 0 1 ; SETBIT text 0 0"];

    public static async Task<Figure[]> MeasureAsync(CancellationToken ct)
    {
        await using var lab = new Lab();
        await lab.StartAsync(ct);
        await using var client = await RespClient.ConnectAsync(lab.TestdbPort(0), ct);
        await GrowAsync(client, 0, Size, ct);
        // The first pass warms up.
        await TimeAllAsync(client, ct);
        var small = await TimeAllAsync(client, ct);
        await GrowAsync(client, Size, 10 * Size, ct);
        var large = await TimeAllAsync(client, ct);
        return
        [
            Worst("slowdown of a testdb command on ten times the data, worst command", Commands),
            Worst("slowdown of an edit in a string of ten times the size", StringPatches),
        ];

        Figure Worst(string name, string[] commands)
        {
            var worst = commands.MaxBy(command => large[command] / small[command])!;
            var note = $"`{worst}`: {large[worst]:0.0} versus {small[worst]:0.0} µs";
            return Figure.WithoutLimit(name, large[worst] / small[worst], "×", note);
        }
    }

    private static async Task GrowAsync(RespClient client, int from, int until, CancellationToken ct)
    {
        await client.PipelineAsync(
            Enumerable.Range(from, until - from).SelectMany(n => Split(
                $"SET key:{n} v EX 9999 ; HSET hash {n} v ; SADD set {n} ; RPUSH list {n} ; ZADD sorted {n} {n} ; ZADD names 0 {n} ; "
                + $"GEOADD places {n % 179} {n / 179 % 85} {n} ; PFADD visitors {n}")),
            ct);
        await client.AskAsync(ct, "SET", "text", new string('x', until));
        // The other cluster catches up meanwhile, and snapshots end.
        await Runs.WaitAsync(Runs.Size(5, quick: 0), ct);
    }

    /// <summary>Returns the microseconds that each command takes in the fastest of several pipelines.</summary>
    private static async Task<Dictionary<string, double>> TimeAllAsync(RespClient client, CancellationToken ct)
    {
        var times = new Dictionary<string, double>();
        foreach (var command in Enumerable.Repeat(Commands, Rounds).SelectMany(all => all).Concat(StringPatches).Concat(StringPatches))
        {
            var started = Stopwatch.GetTimestamp();
            await client.PipelineAsync(Enumerable.Repeat(Split(command), Repeats).SelectMany(words => words), ct);
            var microseconds = Stopwatch.GetElapsedTime(started).TotalMicroseconds / Repeats;
            times[command] = Math.Min(microseconds, times.GetValueOrDefault(command, microseconds));
        }

        return times;
    }

    private static string[][] Split(string commands) => Array.ConvertAll(commands.Split(" ; "), command => command.Split(' '));
}
