using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Learning;

/// <summary>How many workers read one queue through one port.</summary>
/// <param name="WaitAtOnce">
/// Whether that many blocking reads wait at once on an empty queue, which proves the number. Otherwise it is the number of connections
/// that take turns, and one worker may use several of those, or several workers one.
/// </param>
internal sealed record Readers(int Count, bool WaitAtOnce)
{
    public static readonly Readers One = new(1, WaitAtOnce: true);

    /// <summary>The longest pause between two reads of one connection that takes turns with others; zero if there are none.</summary>
    public TimeSpan Interval { get; init; }

    /// <param name="reads">All of <see cref="Expectation.IsRead"/> since the application's start.</param>
    /// <param name="from">The start of the watch.</param>
    /// <param name="quietFrom">From then on, no request causes a read or a job.</param>
    public static Readers Learn(Expectation worker, List<Exchange> reads, TimeSpan from, TimeSpan quietFrom, TimeSpan now)
    {
        var watched = reads.FindAll(read => read.LastedUntil(from));
        var quiet = watched.FindAll(read => read.LastedUntil(quietFrom));
        if (quiet.Exists(HasBlocked) && !Sleeps(watched, now))
        {
            return new(Concurrency.FindPeak(quiet), WaitAtOnce: true);
        }

        // A connection that reads only once may overlap with another by chance.
        var lasting = KeepQuietConnections(reads, new[] { from, quietFrom }.Max()).GroupBy(read => read.Connection)
            .Where(ofConnection => ofConnection.Count() > 1 || ofConnection.Any(HasBlocked))
            .SelectMany(ofConnection => ofConnection).OrderBy(read => read.SentAt).ToList();
        var count = Concurrency.FindPeak(Concurrency.JoinByConnection(lasting));
        if (count <= 1)
        {
            return new(1, WaitAtOnce: false);
        }
        return new(count, WaitAtOnce: false) { Interval = FindInterval(lasting.Where(read => read.LastedUntil(from))) };

        bool HasBlocked(Exchange read) => worker.Blocks && (read.EndedAt ?? now) - read.SentAt >= Expectation.MinBlock;
    }

    /// <summary>Requests move a worker between the connections of a shared pool, so only those count that read in the pause.</summary>
    public static List<Exchange> KeepQuietConnections(List<Exchange> reads, TimeSpan quietFrom)
    {
        var connections = reads.Where(read => read.LastedUntil(quietFrom)).Select(read => read.Connection).ToHashSet();
        return reads.FindAll(read => connections.Contains(read.Connection));
    }

    /// <summary>Joins the readers of several queues. One connection can poll them all, but it waits in only one read.</summary>
    public static Readers Join(IReadOnlyList<Readers> queues)
    {
        var waitAtOnce = queues.All(readers => readers.WaitAtOnce);
        var count = waitAtOnce ? queues.Sum(readers => readers.Count) : queues.Max(readers => readers.Count);
        return new(count, waitAtOnce) { Interval = queues.Max(readers => readers.Interval) };
    }

    /// <summary>Workers that sleep after an empty read wait at once only by chance. A pool may read next on any connection.</summary>
    private static bool Sleeps(List<Exchange> reads, TimeSpan now) =>
        reads.Where(read => read.IsEmpty && now - read.EndedAt >= Expectation.MinBlock).Any(
            empty => !reads.Exists(next => next.SentAt >= empty.EndedAt && next.SentAt - empty.EndedAt < Expectation.MinBlock));

    private static TimeSpan FindInterval(IEnumerable<Exchange> reads) => reads.GroupBy(read => read.Connection)
        .SelectMany(Rhythm.FindPauses).Select(pause => pause.Length).DefaultIfEmpty().Max();
}
