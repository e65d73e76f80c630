using DemoApp.Features.Operations.Model;

namespace DemoApp.Features.Drill;

/// <summary>Lists a drill's events for its debrief. A shop that keeps changing would otherwise bury what the learner did.</summary>
internal static class DrillTimeline
{
    /// <summary>Between two of the learner's actions, this many changes of one shop or database are each listed.</summary>
    private const int MaxChanges = 6;

    public static ImmutableArray<DrillEvent> Summarize(IEnumerable<DrillEvent> events)
    {
        var actions = 0;
        var series = events.OrderBy(entry => entry.Seconds).Index().ToLookup(item =>
        {
            var (kind, cluster) = (item.Item.Kind, item.Item.Cluster);
            actions += kind is "shop" or "database" ? 0 : 1;
            return (actions, kind, cluster);
        });
        return [.. series.SelectMany(changes => Fold([.. changes])).OrderBy(item => item.Index).Select(item => item.Entry)];
    }

    /// <summary>Lists each state once, with how often it began. The last change stays, because that state lasted.</summary>
    private static IEnumerable<(int Index, DrillEvent Entry)> Fold((int Index, DrillEvent Entry)[] changes)
    {
        if (changes.Length <= MaxChanges)
        {
            return changes;
        }

        var end = changes[^1].Entry.Seconds;
        var states =
            from change in changes[..^1]
            group change by change.Entry.Text into same
            select (same.First().Index, AddCount(same.First().Entry, same.Count(), end));
        return states.Append(changes[^1]);
    }

    private static DrillEvent AddCount(DrillEvent first, int count, double end) =>
        count == 1 ? first : first with { Text = $"{first.Text} ({count} times in {Wording.Elapsed(end - first.Seconds)})" };
}
