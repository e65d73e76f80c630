using System.Collections.Immutable;
using DemoApp.Features.Reports.Model;

namespace DemoApp.Features.Reports.Seconds;

/// <summary>The last two hours, a second each.</summary>
internal sealed class SecondLog
{
    public const int Kept = 2 * 60 * 60;

    private readonly Lock gate = new();
    private Queue<Second> seconds = new();
    private long newest;
    private long? firstRecorded;

    /// <summary>The first second that this process recorded, or null. Earlier seconds were restored.</summary>
    public long? FirstRecorded
    {
        get
        {
            lock (gate)
            {
                return firstRecorded;
            }
        }
    }

    public void Add(Second second)
    {
        lock (gate)
        {
            if (second.At <= newest)
            {
                // The clock was set back, and readers expect the seconds in order.
                seconds = new(seconds.Where(earlier => earlier.At < second.At));
            }

            newest = second.At;
            firstRecorded = Math.Min(firstRecorded ?? second.At, second.At);
            seconds.Enqueue(second);
            if (seconds.Count > Kept)
            {
                seconds.Dequeue();
            }
        }
    }

    /// <summary>Inserts seconds from before a restart.</summary>
    public void Restore(IEnumerable<Second> earlier)
    {
        lock (gate)
        {
            var first = seconds.TryPeek(out var oldest) ? oldest.At : long.MaxValue;
            seconds = new(earlier.Where(second => second.At < first).Concat(seconds).TakeLast(Kept));
        }
    }

    /// <summary>Those that began after the one and not after the other, oldest first.</summary>
    public ImmutableArray<Second> Between(long after, long until = long.MaxValue)
    {
        lock (gate)
        {
            return [.. seconds.Where(second => second.At > after && second.At <= until)];
        }
    }
}
