using System.Diagnostics;
using DemoApp.Bench.Load;
using DemoApp.Bench.Proxies;
using DemoApp.Bench.Running;

namespace DemoApp.Bench.Measurements;

/// <summary>Measures how long an attendee waits under a room's load, with Redis nearby and in another region.</summary>
internal static class RoomLatency
{
    /// <summary>Every fifth action is a tap, which is two requests, so these are 150 requests a second.</summary>
    private const int ActionsPerSecond = 125, TapEvery = 5;

    /// <summary>This is no multiple of <see cref="TapEvery"/>, so every phone does both.</summary>
    private const int Phones = 251;

    private static readonly int WarmUpSeconds = Runs.Size(15, quick: 1), Seconds = Runs.Size(20, quick: 2);

    public static async Task<Figure[]> MeasureAsync(CancellationToken ct)
    {
        await using var redis = await Servers.RedisAsync(ct);
        using var proxy = new DelayProxy(redis.Port, TimeSpan.FromMilliseconds(30));
        var (near, far) = (await MeasureShopsAsync(redis.Port, ct), await MeasureShopsAsync(proxy.Port, ct));
        var ratio = far[0].Refreshes.Median() / far[0].Pings.Median();
        return
        [
            Compare("time of a refresh in a full room", near, shop => shop.Refreshes),
            Compare("time of a tap in a full room", near, shop => shop.Taps),
            Compare("time of a refresh with Redis 30 ms away", far, shop => shop.Refreshes),
            Compare("time of a tap with Redis 30 ms away", far, shop => shop.Taps),
            Figure.AtMost("median refresh with Redis 30 ms away, versus a PING", ratio, 1.1, "×", $"PING: {far[0].Pings.Median():0.0} ms"),
        ];
    }

    private static Figure Compare(string name, Times[] shops, Func<Times, double[]> times)
    {
        var peers = string.Join("; ", shops[1..].Select(peer => $"{peer.Shop}: {Describe(peer)}"));
        return new($"{name}, median and p99", $"{Describe(shops[0])} ({peers})", "none", IsMet: true);

        string Describe(Times shop) => $"{times(shop).Median():0.0} and {times(shop).Percentile(99):0.0} ms";
    }

    private static async Task<Times[]> MeasureShopsAsync(int database, CancellationToken ct) =>
    [
        await MeasureAsync(Servers.DemoAppAsync([database], ct), database, ct),
        await MeasureAsync(Servers.NaiveAsync(database, ct), database, ct),
        await MeasureAsync(Servers.ExpressAsync(database, ct), database, ct),
    ];

    private static async Task<Times> MeasureAsync(Task<ServerProcess> starting, int database, CancellationToken ct)
    {
        await using var shop = await starting;
        Phone[] phones = [.. Enumerable.Range(0, Phones).Select(_ => new Phone(shop.Address))];
        try
        {
            await phones[0].PlaceOrdersAsync(ct);
            var arriving = new ParallelOptions { MaxDegreeOfParallelism = 32, CancellationToken = ct };
            await Parallel.ForEachAsync(phones, arriving, async (phone, token) => await phone.FillCartAsync(token));
            await SteadyLoad.ScheduleAsync(ActionsPerSecond, ActAsync, Runs.WaitAsync(WarmUpSeconds, ct));

            var load = SteadyLoad.ScheduleAsync(ActionsPerSecond, ActAsync, Runs.WaitAsync(Seconds, ct));
            var pings = await PingAsync(database, until: load, ct);
            var byTap = (await load).ToLookup(action => action.IsTap, action => action.Ms);
            return new(shop.Name, [.. byTap[false]], [.. byTap[true]], pings);
        }
        finally
        {
            Array.ForEach(phones, phone => phone.Dispose());
        }

        // The schedule's timer is late by more than a nearby page takes, so the time counts from sending.
        async Task<(bool IsTap, double Ms)> ActAsync(int number, long due)
        {
            var (phone, isTap, clock) = (phones[number % Phones], number % TapEvery == 0, Stopwatch.StartNew());
            await (isTap ? phone.TapAsync("set", "mug", ct) : phone.RefreshAsync(ct));
            return (isTap, clock.Elapsed.TotalMilliseconds);
        }
    }

    private static async Task<double[]> PingAsync(int database, Task until, CancellationToken ct)
    {
        await using var client = await RespClient.ConnectAsync(database, ct);
        List<double> times = [];
        while (!until.IsCompleted)
        {
            var clock = Stopwatch.StartNew();
            await client.AskAsync(ct, "PING");
            times.Add(clock.Elapsed.TotalMilliseconds);
            await Runs.WaitAsync(0.1, ct);
        }
        return [.. times];
    }

    /// <summary>All times are in milliseconds.</summary>
    private sealed record Times(string Shop, double[] Refreshes, double[] Taps, double[] Pings);
}
