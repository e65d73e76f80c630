using System.Globalization;
using DemoApp.Bench.Load;
using DemoApp.Bench.Running;

namespace DemoApp.Bench.Measurements;

/// <summary>Compares requests a second with the peers. The shops take turns, so that a busy moment does not hit only one of them.</summary>
internal static class PageThroughput
{
    private const int Connections = 64;
    private static readonly int WarmUpSeconds = Runs.Size(40, quick: 1), TurnSeconds = Runs.Size(3, quick: 1);
    private static readonly int Rounds = Runs.Size(7, quick: 1);

    /// <summary>The refreshes come last, because the changes fill their carts.</summary>
    private static readonly (string Script, string Name)[] Loads =
        [("first", "first visits"), ("returning", "cart changes and pages"), ("room", "refreshes")];

    public static async Task<Figure[]> MeasureAsync(CancellationToken ct)
    {
        await using var redis = await Servers.RedisAsync(ct);
        await using var ours = await Servers.DemoAppAsync([redis.Port], ct);
        await using var withoutRedis = await Servers.WithoutRedisAsync(redis.Port, ct);
        await using var naive = await Servers.NaiveAsync(redis.Port, ct);
        await using var express = await Servers.ExpressAsync(redis.Port, ct);
        ServerProcess[] peers = [naive, express, withoutRedis];

        // The shop without Redis makes its orders up, and takes none.
        foreach (var shop in (ServerProcess[])[ours, naive, express])
        {
            using var phone = new Phone(shop.Address);
            await phone.PlaceOrdersAsync(ct);
        }
        await WarmUpAsync([ours, .. peers], ct);

        List<Figure> figures = [];
        foreach (var (script, load) in Loads)
        {
            var rates = await MeasureRatesAsync([ours, .. peers], script, ct);
            var ratios = string.Join(", ", peers.Select(peer => $"{rates[ours] / rates[peer]:0.00} × the {peer.Name}"));
            figures.Add(Figure.WithoutLimit($"{load} a second at full load", rates[ours], "", ratios));
        }
        return [.. figures];
    }

    private static async Task WarmUpAsync(ServerProcess[] shops, CancellationToken ct)
    {
        foreach (var shop in shops)
        {
            using var phone = new Phone(shop.Address);
            await phone.FillCartAsync(ct);
            Console.WriteLine($"  {shop.Name}: a page with a cart has {await phone.RefreshAsync(ct)} bytes with gzip");
            await Task.WhenAll(Loads.Select(load => WrkAsync(shop, load.Script, Connections / Loads.Length, WarmUpSeconds, ct)));
        }
    }

    /// <returns>The median of each shop's rounds.</returns>
    private static async Task<Dictionary<ServerProcess, double>> MeasureRatesAsync(
        ServerProcess[] shops, string script, CancellationToken ct)
    {
        var rates = shops.ToDictionary(shop => shop, _ => new List<double>());
        foreach (var shop in Enumerable.Repeat(shops, Rounds).SelectMany(round => round))
        {
            var (rate, failures) = await WrkAsync(shop, script, Connections, TurnSeconds, ct);
            // wrk counts an error page as an answer, and a shop that fails or stalls would distort the ratio.
            if (failures > 0 || rate == 0)
            {
                throw new InvalidOperationException($"{shop.Name}, {script}.lua: {failures} failures at {rate:0} requests a second.");
            }
            rates[shop].Add(rate);
        }
        foreach (var (shop, rounds) in rates)
        {
            Console.WriteLine($"  {shop.Name}, {script}.lua: {string.Join(", ", rounds.Select(rate => $"{rate:0}"))} a second");
        }
        return rates.ToDictionary(pair => pair.Key, pair => pair.Value.Median());
    }

    private static async Task<(double Rate, double Failures)> WrkAsync(
        ServerProcess shop, string script, int connections, int seconds, CancellationToken ct)
    {
        var output = await Command.RunAsync(
            ["wrk", "-t2", $"-c{connections}", $"-d{seconds}s", "-s", $"{script}.lua", $"{shop.Address}", "--", Servers.Site],
            ct, directory: $"{Repository.Root}/bench/load");
        var summary = output.Split('\n').Single(line => line.StartsWith("summary ", StringComparison.Ordinal));
        double[] numbers = [.. summary.Split(' ').Skip(1).Select(number => double.Parse(number, CultureInfo.InvariantCulture))];
        return (numbers[0] / numbers[1], numbers[2]);
    }
}
