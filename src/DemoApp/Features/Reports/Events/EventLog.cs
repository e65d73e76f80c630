using System.Collections.Immutable;
using DemoApp.Features.Reports.Model;

namespace DemoApp.Features.Reports.Events;

/// <summary>The axis: every event in the order it was seen, the oldest forgotten first.</summary>
internal sealed class EventLog
{
    /// <summary>A break and its repair make about a hundred.</summary>
    public const int Kept = 4000;

    private readonly Lock gate = new();
    private readonly Queue<TimelineEvent> events = new();

    /// <summary>Each cluster's values before the oldest event that is kept.</summary>
    private readonly Dictionary<string, ImmutableSortedDictionary<EventKind, string>> baseline = new(StringComparer.Ordinal);
    private long sequence;

    /// <summary>Number of the last event.</summary>
    public long Sequence => Volatile.Read(ref sequence);

    public TimelineEvent Add(TimelineEvent seen)
    {
        lock (gate)
        {
            var next = seen with { Sequence = sequence + 1 };
            events.Enqueue(next);
            if (events.Count > Kept)
            {
                Apply(baseline, events.Dequeue());
            }
            Volatile.Write(ref sequence, next.Sequence);
            return next;
        }
    }

    /// <summary>Those after a number, oldest first, as far as they are kept.</summary>
    public ImmutableArray<TimelineEvent> After(long number)
    {
        lock (gate)
        {
            return [.. events.Where(e => e.Sequence > number)];
        }
    }

    /// <summary>Records the first observation of a cluster, which is no event. Later calls for that cluster change nothing.</summary>
    public void SetBaseline(string cluster, ImmutableSortedDictionary<EventKind, string> values)
    {
        lock (gate)
        {
            baseline.TryAdd(cluster, values);
        }
    }

    /// <summary>Returns each cluster's values before the oldest event that is kept.</summary>
    public IReadOnlyDictionary<string, ImmutableSortedDictionary<EventKind, string>> GetBaseline()
    {
        lock (gate)
        {
            return baseline.ToDictionary();
        }
    }

    private static void Apply(Dictionary<string, ImmutableSortedDictionary<EventKind, string>> values, TimelineEvent change)
    {
        if (change is { Cluster: { } cluster, Value: { } value, Kind: not (EventKind.Attendees or EventKind.Finding) }
            && values.TryGetValue(cluster, out var before))
        {
            values[cluster] = before.SetItem(change.Kind, value);
        }
    }
}
