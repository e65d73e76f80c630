using System.Globalization;
using DemoApp.Bench.Load;
using DemoApp.Bench.Running;

namespace DemoApp.Bench.Measurements;

/// <summary>Compares requests a second with the peers. The shops take turns, so that a busy moment does not hit only one of them.</summary>
internal static class PageThroughput
{
    private const int Connections = 64;
    private static readonly int WarmUpSeconds = Runs.Size(12, quick: 1), TurnSeconds = Runs.Size(3, quick: 1);
    private static readonly int Rounds = Runs.Size(3, quick: 1);
    private static readonly string[] Scripts = ["first", "returning"];

    public static async Task<Figure[]> MeasureAsync(CancellationToken ct)
    {
        await using var redis = await Servers.RedisAsync(ct);
        await using var ours = await Servers.DemoAppAsync([redis.Port], ct);
        await using var withoutRedis = await Servers.WithoutRedisAsync(redis.Port, ct);
        await using var naive = await Servers.NaiveAsync(redis.Port, ct);
        await using var express = await Servers.ExpressAsync(redis.Port, ct);
        ServerProcess[] shops = [ours, withoutRedis, naive, express];
        foreach (var shop in shops)
        {
            Console.WriteLine($"  {shop.Name}: a page with a cart has {await PlaceOrdersAsync(shop, ct)} bytes");
            await Task.WhenAll(Scripts.Select(script => WrkAsync(shop, script, Connections / 2, WarmUpSeconds, ct)));
        }

        var rates = new Dictionary<(ServerProcess Shop, string Script), List<double>>();
        foreach (var script in Scripts.SelectMany(script => Enumerable.Repeat(script, Rounds)))
        {
            foreach (var shop in shops)
            {
                var (rate, failures) = await WrkAsync(shop, script, Connections, TurnSeconds, ct);
                // wrk counts an error page as an answer, and a shop that fails or stalls would distort the ratio.
                if (failures > 0 || rate == 0)
                {
                    throw new InvalidOperationException($"{shop.Name}, {script}.lua: {failures} failures at {rate:0} requests a second.");
                }
                rates.TryAdd((shop, script), []);
                rates[(shop, script)].Add(rate);
            }
        }
        foreach (var ((shop, script), rounds) in rates)
        {
            Console.WriteLine($"  {shop.Name}, {script}.lua: {string.Join(", ", rounds.Select(rate => $"{rate:0}"))} a second");
        }

        var (toNaive, toExpress, toBare) = (Compare(naive), Compare(express), Compare(withoutRedis));
        return
        [
            Figure.AtLeast("pages a second, DemoApp versus the naive shop", toNaive.Ratio, 1.2, "×", toNaive.Note),
            Figure.WithoutLimit("pages a second, DemoApp versus the Express shop", toExpress.Ratio, "×", toExpress.Note),
            Figure.WithoutLimit("pages a second, DemoApp versus the same page without Redis", toBare.Ratio, "×", toBare.Note),
        ];

        (double Ratio, string Note) Compare(ServerProcess peer) => Scripts
            .Select(script => (Ours: rates[(ours, script)].Median(), Theirs: rates[(peer, script)].Median()))
            .Select(rate => (Ratio: rate.Ours / rate.Theirs, Note: $"{rate.Ours:N0} versus {rate.Theirs:N0}"))
            .MinBy(comparison => comparison.Ratio);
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
