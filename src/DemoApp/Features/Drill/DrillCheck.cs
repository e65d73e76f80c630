using System.Collections.Immutable;
using DemoApp.Features.Operations;
using DemoApp.Kubernetes;
using DemoApp.Redis;

namespace DemoApp.Features.Drill;

internal enum ShopState
{
    Serving,
    Slow,
    Failing,

    /// <summary>The lab's shop would go on serving without its pod, but a real one would not.</summary>
    WithoutPod,

    /// <summary>The shop serves, but its last write has not reached every database that responds.</summary>
    Diverging,
}

/// <summary>Checks with test writes whether the shops work. It knows no incident, so any fix counts.</summary>
/// <param name="writes">The number of acknowledged writes of each shop so far.</param>
internal sealed class DrillCheck(Canary canary, ImmutableDictionary<string, int> writes)
{
    /// <summary>A round trip in the lab takes about a millisecond, and the slow incident adds 200.</summary>
    private static readonly TimeSpan MaxLatency = TimeSpan.FromMilliseconds(150);

    public ImmutableDictionary<string, int> Writes { get; private set; } = writes;

    public static string Describe(ShopState state) => state switch
    {
        ShopState.Failing => "the shop fails",
        ShopState.Slow => "the shop is slow",
        ShopState.WithoutPod => "the shop has no pod",
        ShopState.Diverging => "the shop's writes are missing in another database",
        _ => "the shop works",
    };

    /// <summary>Looks for each shop's previous write, which has had time to replicate, and then makes the next one.</summary>
    public async Task<Dictionary<string, ShopState>> RunAsync(ObservedState world, CancellationToken ct)
    {
        string[] previous = [.. Writes.Select(shop => Member(shop.Key, shop.Value))];
        var found = await Task.WhenAll(Databases(world).Select(name => canary.FindAsync(name, previous, ct)));
        var latencies = await Task.WhenAll(
            world.Names.Select(name => canary.WriteAsync(name, Member(name, Writes.GetValueOrDefault(name) + 1), ct)));

        var states = new Dictionary<string, ShopState>(StringComparer.Ordinal);
        foreach (var (name, latency) in world.Names.Zip(latencies))
        {
            var count = Writes.GetValueOrDefault(name);
            states[name] = latency switch
            {
                _ when !world.Cluster(name).Chaos.HasClientPod => ShopState.WithoutPod,
                null => ShopState.Failing,
                _ when latency > MaxLatency => ShopState.Slow,
                _ when count > 0 && found.Any(members => members?.Contains(Member(name, count)) != true) => ShopState.Diverging,
                _ => ShopState.Serving,
            };
            Writes = latency is null ? Writes : Writes.SetItem(name, count + 1);
        }

        return states;
    }

    /// <returns>How many of each shop's acknowledged writes no responding database has; null if one could not be read.</returns>
    public async Task<Dictionary<string, int>?> CountLostAsync(ObservedState world, CancellationToken ct)
    {
        var found = await Task.WhenAll(Databases(world).Select(name => canary.FindAsync(name, [.. Writes.SelectMany(Members)], ct)));
        return found.Contains(null) ? null
            : Writes.ToDictionary(shop => shop.Key, shop => Members(shop).Except(found.SelectMany(members => members!)).Count());
    }

    private static IEnumerable<string> Members(KeyValuePair<string, int> shop) =>
        Enumerable.Range(1, shop.Value).Select(number => Member(shop.Key, number));

    /// <summary>A database that is down cannot replicate, and need not once its shop has failed over.</summary>
    private static IEnumerable<string> Databases(ObservedState world) =>
        world.Names.Where(name => world.Answers(name) || (world.Route(name) is { Service: ClusterConfig.Own, Answers: true }));

    private static string Member(string shop, int number) => $"{shop}:{number}";
}
