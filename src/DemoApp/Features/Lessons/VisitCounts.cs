using System.Collections.Immutable;
using DemoApp.Features.Shop;

namespace DemoApp.Features.Lessons;

/// <summary>The visits to each shop, as each cluster's database has them.</summary>
internal sealed record VisitCounts(IReadOnlyDictionary<string, ImmutableArray<SiteVisits>> ByDatabase)
{
    public IEnumerable<string> Clusters => ByDatabase.Keys;

    public ImmutableDictionary<string, long> Totals =>
        ByDatabase.ToImmutableDictionary(database => database.Key, database => database.Value.Sum(visits => visits.Count));

    public long Of(string shop, string database) => ByDatabase[database].FirstOrDefault(visits => visits.Site == shop).Count;

    public long Own(string shop) => Of(shop, shop);

    /// <summary>Counts the visits that a shop's own database had earlier, and that some database lacks now.</summary>
    public long CountMissing(VisitCounts earlier) =>
        Clusters.Sum(shop => Math.Max(0, earlier.Own(shop) - Clusters.Min(database => Of(shop, database))));
}
