using StackExchange.Redis;

namespace DemoApp.Tests.Features.Shop.Orders;

/// <summary>
/// One cart's hash in an Active-Active database. Each cluster sends its own writes to each other one, in their order. A link may be cut
/// or lag, and a cluster that loses its data gets only what the others have.
/// </summary>
internal sealed class ModelClusters(int count)
{
    private readonly List<Effect>[] applied = [.. Enumerable.Range(0, count).Select(_ => new List<Effect>())];

    /// <summary>A cluster gets a new origin when it loses its data. Any cluster passes on the writes of an origin that has gone.</summary>
    private readonly int[] origins = [.. Enumerable.Range(0, count)];

    private readonly HashSet<(int, int)> cutLinks = [];
    private int effects;

    public int Count => count;

    public HashEntry[] Read(int cluster)
    {
        var deleted = applied[cluster].SelectMany(effect => effect.Deletes).ToHashSet();
        var sets = applied[cluster].Where(effect => effect.Field is not null && !deleted.Contains(effect.Id));
        return [.. sets.OrderByDescending(effect => effect.Id).Select(effect => effect.Field!.Value).DistinctBy(field => field.Name)];
    }

    public void Set(int cluster, HashEntry field) => applied[cluster].Add(new(++effects, origins[cluster], field, []));

    /// <summary>As in Active-Active, a deletion removes only the writes that its cluster has seen.</summary>
    public void Delete(int cluster, RedisValue[] names)
    {
        int[] seen = [.. applied[cluster].Where(effect => effect.Field is { } field && names.Contains(field.Name)).Select(set => set.Id)];
        applied[cluster].Add(new(++effects, origins[cluster], null, seen));
    }

    public void Cut(int first, int second) => cutLinks.UnionWith([(first, second), (second, first)]);

    public void Deliver(int from, int to, int maxEffects)
    {
        if (!cutLinks.Contains((from, to)))
        {
            var sent = applied[from].Where(effect => effect.Origin == origins[from] || !origins.Contains(effect.Origin));
            applied[to].AddRange([.. sent.Except(applied[to]).Take(maxEffects)]);
        }
    }

    public void LoseData(int cluster)
    {
        applied[cluster].Clear();
        origins[cluster] = origins.Max() + 1;
    }

    public void Heal()
    {
        cutLinks.Clear();
        for (var link = 0; link < count * count; link++)
        {
            Deliver(link / count, link % count, int.MaxValue);
        }
    }

    private sealed record Effect(int Id, int Origin, HashEntry? Field, int[] Deletes);
}
