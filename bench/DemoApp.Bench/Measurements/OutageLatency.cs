using DemoApp.Bench.Load;
using DemoApp.Bench.Running;

namespace DemoApp.Bench.Measurements;

/// <summary>Finds the slowest answer while the only database is killed or frozen, for DemoApp and for the naive shop.</summary>
internal static class OutageLatency
{
    private static readonly int RoomRate = Runs.Size(150, quick: 20), HighRate = Runs.Size(500, quick: 50);
    private static readonly int OutageSeconds = Runs.Size(5, quick: 2);

    public static async Task<Figure[]> MeasureAsync(CancellationToken ct)
    {
        var room = await SlowestAsync(port => Servers.DemoAppAsync([port], ct), RoomRate, ct);
        var high = await SlowestAsync(port => Servers.DemoAppAsync([port], ct), HighRate, ct);
        var naive = await SlowestAsync(port => Servers.NaiveAsync(port, ct), HighRate, ct);
        return
        [
            Figure.AtMost("slowest answer in an outage, at 150 requests a second", room, 1.2, "s"),
            Figure.AtMost("slowest answer in an outage, at 500 a second", high, 1.2, "s", $"naive shop: {Figure.Format(naive, "s")}"),
        ];
    }

    private static async Task<double> SlowestAsync(Func<int, Task<ServerProcess>> startShop, int perSecond, CancellationToken ct)
    {
        var slowest = 0.0;
        foreach (var signal in (string[])["KILL", "STOP"])
        {
            await using var redis = await Servers.RedisAsync(ct);
            await using var shop = await startShop(redis.Port);
            using var load = new SteadyLoad(shop.Address);
            await load.RunAsync(perSecond, _ => SteadyLoad.Get("/"), Runs.WaitAsync(3, ct));
            var responses = await load.RunAsync(perSecond, _ => SteadyLoad.Get("/"), OutageAsync(redis, signal, ct));
            if (responses[^1].IsSuccess)
            {
                throw new InvalidOperationException($"{shop.Name} still served pages after SIG{signal} to redis-server.");
            }
            var seconds = responses.Max(response => response.Seconds);
            Console.WriteLine($"  {shop.Name}, SIG{signal}, {perSecond} a second: slowest {Figure.Format(seconds, "s")}");
            slowest = Math.Max(slowest, seconds);
        }
        return slowest;
    }

    private static async Task OutageAsync(ServerProcess redis, string signal, CancellationToken ct)
    {
        await Runs.WaitAsync(0.5, ct);
        await Command.RunAsync(["sh", "-c", $"kill -{signal} {redis.Id}"], ct);
        await Runs.WaitAsync(OutageSeconds, ct);
    }
}
