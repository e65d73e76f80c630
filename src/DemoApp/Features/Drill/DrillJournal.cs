using DemoApp.Features.Operations;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Drill;

/// <summary>Turns successive observations into the events of a debrief.</summary>
internal sealed class DrillJournal(ObservedStates states)
{
    private readonly Dictionary<string, ClusterSnapshot> snapshots = new(StringComparer.Ordinal);
    private readonly Dictionary<string, UnwatchedFields> fields = new(StringComparer.Ordinal);
    private readonly Dictionary<string, ShopState> shops = new(StringComparer.Ordinal);

    /// <summary>Returns what was changed in the clusters since the last call. The first call only notes their state.</summary>
    public async Task<List<DrillEvent>> ReadChangesAsync(double seconds, CancellationToken ct)
    {
        var world = states.Current;
        List<DrillEvent> events = [];
        foreach (var cluster in world.Clusters.Where(cluster => world.IsSeen(cluster.Name)))
        {
            try
            {
                var now = await states.Commands(cluster.Name).Drill.ReadAsync(ct);

                // The operator reports a recovered database a moment after it responds.
                now = world.Answers(cluster.Name) ? now with { DatabaseStatus = "active" } : now;
                events.AddRange(ClusterChanges.Between(snapshots.GetValueOrDefault(cluster.Name, cluster), cluster)
                    .Concat(ClusterChanges.Between(fields.GetValueOrDefault(cluster.Name, now), now, cluster))
                    .Select(text => new DrillEvent(seconds, "change", cluster.Name, text)));
                (snapshots[cluster.Name], fields[cluster.Name]) = (cluster, now);
            }
            catch (ApiAnswerException)
            {
                // The next call compares with the same state, so it finds these changes too.
            }
        }

        return events;
    }

    /// <summary>Returns an event for each shop whose state differs from the last check.</summary>
    public List<DrillEvent> NoteShops(double seconds, Dictionary<string, ShopState> now)
    {
        List<DrillEvent> events = [];
        foreach (var (name, state) in now.Where(shop => shop.Value != shops.GetValueOrDefault(shop.Key)))
        {
            shops[name] = state;
            events.Add(new(seconds, "shop", name, state switch
            {
                ShopState.Failing => "the shop fails",
                ShopState.Slow => "the shop is slow",
                ShopState.Diverging => "the shop's writes are missing in another database",
                _ => "the shop works",
            }));
        }

        return events;
    }
}
