using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Learning;

/// <summary>
/// How often the pollers of one queue find it empty while no request comes. Each poller then sleeps, so this rate falls with their number,
/// whichever connections they use.
/// </summary>
/// <param name="Count">The fewest empty reads that any time of the length <paramref name="Window"/> had.</param>
internal sealed record PollRate(int Count, TimeSpan Window)
{
    private static readonly TimeSpan MinWindow = TimeSpan.FromSeconds(2);

    private TimeSpan LongestGap { get; init; }

    /// <summary>Whether the window is long enough for each of three pollers to read in it, however they are staggered.</summary>
    public bool IsSettled => Window >= MinWindow && Window >= 3.5 * LongestGap;

    /// <param name="emptyReads">In the order in which they were sent.</param>
    /// <returns>Null if they are too few to show a rate.</returns>
    public static PollRate? Learn(List<Exchange> emptyReads, TimeSpan now)
    {
        if (emptyReads is not [var first, _, ..])
        {
            return null;
        }
        var longestGap = emptyReads.Zip(emptyReads.Skip(1), (earlier, later) => later.SentAt - earlier.SentAt).Max();

        // Pollers that are in step read in bursts, so the window must slide over a whole gap to find the lowest count.
        var window = now - first.SentAt - longestGap;
        if (window <= longestGap + Rhythm.Burst)
        {
            return null;
        }
        var starts = emptyReads.Select(read => read.SentAt).Where(start => start + window <= now);
        return new(starts.Min(start => CountReads(emptyReads, start, start + window)), window) { LongestGap = longestGap };
    }

    public static int CountReads(IEnumerable<Exchange> reads, TimeSpan after, TimeSpan until) =>
        reads.Where(read => read.SentAt > after && read.SentAt <= until).Sum(read => read.Count);
}
