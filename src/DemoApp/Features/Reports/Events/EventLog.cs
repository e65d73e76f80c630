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
    private readonly Dictionary<string, ClusterStart> baseline = new(StringComparer.Ordinal);
    private readonly HashSet<TimelineEvent> beforeStart = [];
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
                AddToBaseline(events.Dequeue());
            }
            Volatile.Write(ref sequence, next.Sequence);
            return next;
        }
    }

    /// <summary>Keeps an event from before this process started. It gets no number, because the store has no order.</summary>
    public void AddBeforeStart(TimelineEvent past)
    {
        lock (gate)
        {
            beforeStart.Add(past);
        }
    }

    /// <summary>Lists the events from before this process started, oldest first.</summary>
    public ImmutableArray<TimelineEvent> ListBeforeStart()
    {
        lock (gate)
        {
            return [.. beforeStart.OrderBy(past => past.At)];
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
    public void SetBaseline(ClusterStart cluster)
    {
        lock (gate)
        {
            baseline.TryAdd(cluster.Name, cluster);
        }
    }

    /// <summary>Returns each cluster's values before the oldest event that is kept.</summary>
    public IReadOnlyDictionary<string, ClusterStart> GetBaseline()
    {
        lock (gate)
        {
            return baseline.ToDictionary();
        }
    }

    private void AddToBaseline(TimelineEvent change)
    {
        if (change.Cluster is { } name && baseline.TryGetValue(name, out var before))
        {
            baseline[name] = before.After(change);
        }
    }
}
