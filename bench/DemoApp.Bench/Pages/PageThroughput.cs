using System.Runtime.CompilerServices;
using DemoApp.Bench.Databases;
using DemoApp.Bench.Load;
using DemoApp.Bench.Measuring;
using DemoApp.Bench.Peers;
using DemoApp.Bench.Running;

namespace DemoApp.Bench.Pages;

/// <summary>
/// How many pages a second, beside the same page without Redis and beside pages that do the same reads and writes the usual way. All
/// in one run and in turns: redis-server, the load generator and the page share the machine's cores.
/// </summary>
internal sealed class PageThroughput : IMeasurement
{
    private const int Connections = 64;

    /// <summary>
    /// Until .NET has compiled anew what a load calls: before that each run is faster than the one before. Both kinds of visitors at once,
    /// as in a room: it compiles for what it has seen.
    /// </summary>
    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(25);
    private static readonly int Rounds = Runs.Of(9, quick: 1);
    private static readonly TimeSpan Turn = TimeSpan.FromSeconds(5);
    private static readonly (string Script, string Who, double LeastOfBare, double MostP99)[] Visitors =
        [("first", "first visitor", 0.8, 1.5), ("returning", "returning attendee, GET and POST", 0.7, 1.4)];

    public string Name => "page";

    public string Title => "Throughput of the page";

    public string Method =>
        $"`wrk` with {Connections} connections, on the same cores as the shop and redis-server; one shop after the other, the median of " +
        $"{Rounds} rounds after {WarmUp.TotalSeconds:0} s of warm-up. *DemoApp without Redis* is the same page with made-up data. " +
        "The *naive shop* is a Razor page as `dotnet new webapp` creates it, with StackExchange.Redis and IDistributedCache on their " +
        "defaults. The *Express shop* is a template on node-redis. All show the same products and do the same reads and writes. A " +
        "returning attendee changes the cart and reads the page, in turns.";

    public async IAsyncEnumerable<Figure> RunAsync([EnumeratorCancellation] CancellationToken ct)
    {
        await using var redis = await Server.RedisAsync(ct);
        await using var ours = await Shops.DemoAppAsync([redis.Ports[0]], ct);
        await using var bare = await Shops.WithoutRedisAsync(redis.Ports[0], ct);
        await using var naive = await Shops.NaiveAsync(redis.Ports[0], ct);
        await using var express = await Shops.ExpressAsync(redis.Ports[0], ct);
        Child[] all = [ours, bare, naive, express];
        var sizes = new Dictionary<Child, int>();
        foreach (var shop in all)
        {
            sizes[shop] = await Visitor.SettleAsync(shop.Address, ct);
            await Task.WhenAll(Visitors.Select(visitor => Wrk.RunAsync(shop.Address, visitor.Script, Connections / 2, WarmUp, ct)));
        }
        yield return new("size of a returning attendee's page, with Redis / without", (double)sizes[ours] / sizes[bare], "", 1.05);
        foreach (var (script, who, least, mostP99) in Visitors)
        {
            var seen = all.ToDictionary(shop => shop, _ => new List<WrkResult>());
            for (var round = 0; round < Rounds; round++)
            {
                foreach (var shop in all)
                {
                    seen[shop].Add(await Wrk.RunAsync(shop.Address, script, Connections, Turn, ct));
                }
            }
            foreach (var figure in Figures(who, least, mostP99, ours, bare, naive, express, seen))
            {
                yield return figure;
            }
        }
    }

    private static IEnumerable<Figure> Figures(
        string who, double leastOfBare, double mostP99, Child ours, Child bare, Child naive, Child express,
        Dictionary<Child, List<WrkResult>> seen)
    {
        yield return new(
            $"{who}: requests, with Redis / without", Rate(ours) / Rate(bare), "", leastOfBare) { IsLeast = true };
        yield return new($"{who}: p99, with Redis / without", P99(ours) / P99(bare), "", mostP99);
        yield return new($"{who}: requests, DemoApp / {naive.Name}", Rate(ours) / Rate(naive), "", 2.5) { IsLeast = true };
        yield return new($"{who}: requests, DemoApp / {express.Name}", Rate(ours) / Rate(express), "", 5) { IsLeast = true };
        foreach (var shop in seen.Keys)
        {
            yield return new($"{who}: {shop.Name}, requests", Rate(shop), "/s", null);
            yield return new($"{who}: {shop.Name}, p99", P99(shop), "ms", null);
            var failed = seen[shop].Sum(run => run.Failed + run.Broken + run.Timeouts);
            yield return new($"{who}: {shop.Name}, failed answers", failed, "", shop == ours ? 0 : null);
        }

        double Rate(Child shop) => new Sample(seen[shop].Select(run => run.Rate)).Median;
        double P99(Child shop) => new Sample(seen[shop].Select(run => run.P99)).Median;
    }
}
