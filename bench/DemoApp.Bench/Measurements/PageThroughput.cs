using System.Globalization;
using DemoApp.Bench.Load;
using DemoApp.Bench.Proxies;
using DemoApp.Bench.Running;

namespace DemoApp.Bench.Measurements;

/// <summary>Compares requests a second with the peers. The shops take turns, so that a busy moment does not hit only one of them.</summary>
internal static class PageThroughput
{
    private const int Connections = 64;
    private static readonly int WarmUpSeconds = Runs.Size(12, quick: 1), TurnSeconds = Runs.Size(3, quick: 1);
    private static readonly int Rounds = Runs.Size(7, quick: 1);

    public static async Task<Figure[]> MeasureAsync(CancellationToken ct) =>
        [.. await MeasureRoomAsync(ct), .. await MeasureLocalAsync(ct)];

    private static async Task<Figure[]> MeasureRoomAsync(CancellationToken ct)
    {
        await using var redis = await Servers.RedisAsync(ct);
        using var distant = new DelayProxy(redis.Port);
        await using var ours = await Servers.DemoAppAsync([distant.Port], ct);
        await using var naive = await Servers.NaiveAsync(distant.Port, ct);
        await WarmUpAsync([ours, naive], ["returning", "room"], ct);
        // Under this load, DemoApp's rate still rises after one warm-up.
        await WarmUpAsync([ours, naive], ["room"], ct);
        var rates = await MeasureRatesAsync([ours, naive], "room", ct);
        return [Compare("a room's refreshes", naive.Name, rates[ours], rates[naive], limit: 1.5)];
    }

    private static async Task<List<Figure>> MeasureLocalAsync(CancellationToken ct)
    {
        await using var redis = await Servers.RedisAsync(ct);
        await using var ours = await Servers.DemoAppAsync([redis.Port], ct);
        await using var withoutRedis = await Servers.WithoutRedisAsync(redis.Port, ct);
        await using var naive = await Servers.NaiveAsync(redis.Port, ct);
        await using var express = await Servers.ExpressAsync(redis.Port, ct);
        ServerProcess[] peers = [naive, express, withoutRedis];
        await WarmUpAsync([ours, .. peers], ["first", "returning"], ct);

        List<Figure> figures = [];
        foreach (var (script, load) in new[] { ("first", "first visits"), ("returning", "cart changes and pages") })
        {
            var rates = await MeasureRatesAsync([ours, .. peers], script, ct);
            figures.AddRange(peers.Select(peer => Compare(load, peer.Name, rates[ours], rates[peer], peer == naive ? 1.2 : null)));
        }
        return figures;
    }

    private static Figure Compare(string load, string peer, double ours, double theirs, double? limit)
    {
        var (name, note) = ($"{load} a second, DemoApp versus the {peer}", $"{ours:N0} versus {theirs:N0}");
        return limit is { } least
            ? Figure.AtLeast(name, ours / theirs, least, "×", note) : Figure.WithoutLimit(name, ours / theirs, "×", note);
    }

    private static async Task WarmUpAsync(ServerProcess[] shops, string[] scripts, CancellationToken ct)
    {
        foreach (var shop in shops)
        {
            Console.WriteLine($"  {shop.Name}: a page with a cart has {await PlaceOrdersAsync(shop, ct)} bytes");
            await Task.WhenAll(scripts.Select(script => WrkAsync(shop, script, Connections / 2, WarmUpSeconds, ct)));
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

    /// <summary>Places five orders and fills a cart, so that every shop has the same to show. Returns the page's size.</summary>
    private static async Task<int> PlaceOrdersAsync(ServerProcess shop, CancellationToken ct)
    {
        using var http = new HttpClient(new SocketsHttpHandler { AllowAutoRedirect = false, UseCookies = false });
        http.BaseAddress = shop.Address;
        http.DefaultRequestHeaders.Add("Cookie", $"cart={new string('f', 32)}");
        (string, string)[] order = [("set", "mug"), ("order", "")], cart = [("set", "mug"), ("set", "lamp"), ("set", "clock")];
        foreach (var (action, product) in Enumerable.Repeat(order, 5).Append(cart).SelectMany(steps => steps))
        {
            using var form = SteadyLoad.CartForm(action, product);
            using var response = await http.PostAsync($"/sites/{Servers.Site}/cart", form, ct);
            if ((int)response.StatusCode is not (302 or 303))
            {
                throw new HttpRequestException($"{shop.Name} answered {(int)response.StatusCode} to '{action}'.");
            }
        }
        return (await http.GetByteArrayAsync("/", ct)).Length;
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
