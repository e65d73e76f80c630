using DemoApp.Platform;

namespace DemoApp.Features.Strategies;

/// <summary>
/// What the requests of one strategy got, as it comes. An outage is a spell of failed requests; it is over once the requests have
/// succeeded again for <see cref="Steady"/>.
/// </summary>
internal sealed class StrategyRecord
{
    public static readonly TimeSpan Steady = TimeSpan.FromSeconds(2);

    /// <summary>A slower success counts as late. A client that queues requests turns failures into late successes.</summary>
    private static readonly TimeSpan LateAfter = TimeSpan.FromSeconds(1);
    private const int Kept = 6000;

    private readonly Lock gate = new();
    private readonly Queue<(double Ms, bool Served)> waits = new();
    private int requests, failed, late;
    private string? lastError;
    private (TimeSpan From, TimeSpan To)? spell;
    private TimeSpan latest, earlierSpells;

    /// <param name="startedAt">Since the comparison began.</param>
    /// <param name="wait">How long the caller waited, for the answer or for the error.</param>
    /// <param name="error">Null: it succeeded.</param>
    public void Add(TimeSpan startedAt, TimeSpan wait, string? error)
    {
        lock (gate)
        {
            requests++;
            waits.Enqueue((wait.TotalMilliseconds, error is null));
            if (waits.Count > Kept)
            {
                waits.Dequeue();
            }

            var endedAt = startedAt + wait;
            latest = endedAt > latest ? endedAt : latest;
            if (error is null)
            {
                late += wait > LateAfter ? 1 : 0;
                return;
            }

            failed++;
            lastError = error;
            // Requests overlap: one that began before the spell's end belongs to it, however late it is told.
            if (spell is { } open && startedAt - open.To < Steady)
            {
                spell = (startedAt < open.From ? startedAt : open.From, endedAt > open.To ? endedAt : open.To);
                return;
            }
            earlierSpells += (spell?.To - spell?.From) ?? TimeSpan.Zero;
            spell = (startedAt, endedAt);
        }
    }

    public StrategyView View(string name, string what)
    {
        lock (gate)
        {
            var byWait = waits.OrderBy(wait => wait.Ms).ToArray();
            double[] sorted = [.. byWait.Select(wait => wait.Ms)];
            double? Median(bool served) => At([.. byWait.Where(wait => wait.Served == served).Select(wait => wait.Ms)], 0.50);
            var down = spell is { } last && latest - last.To < Steady;
            return new(
                name, what, requests, failed, requests == 0 ? null : 1.0 * (requests - failed) / requests, At(sorted, 0.50), At(
                    sorted, 0.99),
                spell is { } told ? (told.To - told.From).TotalMilliseconds : null, down, lastError,
                late, Median(served: true), Median(served: false))
            {
                DowntimeMs = (earlierSpells + (spell?.To - spell?.From))?.TotalMilliseconds,
            };
        }
    }

    public static double? At(double[] sorted, double share) =>
        sorted.Length == 0 ? null : Percentiles.At(sorted, share);
}

/// <param name="Name">The route, or "library defaults".</param>
/// <param name="What">What it is, in a few words.</param>
/// <param name="Requests">How many requests have ended.</param>
/// <param name="Failed">How many of them got an error.</param>
/// <param name="Success">From 0 to 1; null before the first request.</param>
/// <param name="P50Ms">What half of the callers waited at most, in milliseconds; failed requests count too.</param>
/// <param name="P99Ms">The 99th percentile of the same waits.</param>
/// <param name="OutageMs">From the first failed request of the last outage to the end of its last one; null: none has failed.</param>
/// <param name="Down">That outage goes on.</param>
/// <param name="LastError">The beginning of the last error's message. Null if none has failed.</param>
/// <param name="Late">The number of requests that succeeded, but took more than a second.</param>
/// <param name="ServedP50Ms">The median latency of the successful requests; null if there are none.</param>
/// <param name="FailedP50Ms">The median time until a failed request got its error; null if there are none.</param>
internal sealed record StrategyView(
    string Name, string What, int Requests, int Failed, double? Success, double? P50Ms, double? P99Ms, double? OutageMs, bool Down,
    string? LastError, int Late, double? ServedP50Ms, double? FailedP50Ms)
{
    /// <summary>The length of all its outages together. Null if no request has failed.</summary>
    public double? DowntimeMs { get; init; }
}
