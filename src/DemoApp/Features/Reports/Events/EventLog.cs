using System.Collections.Immutable;

namespace DemoApp.Features.Reports.Events;

/// <summary>The axis: every event in the order it was seen, the oldest forgotten first.</summary>
internal sealed class EventLog
{
    /// <summary>A break and its repair make about a hundred.</summary>
    public const int Kept = 4000;

    private readonly Lock gate = new();
    private readonly Queue<TimelineEvent> events = new();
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
                events.Dequeue();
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
}
