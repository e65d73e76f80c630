using DemoApp.Features.Reports.Model;

namespace DemoApp.Features.Reports.Requests;

/// <summary>The requests of one site since the last second was closed.</summary>
internal sealed class RequestTally(string site, TimeProvider time)
{
    private readonly Lock gate = new();
    private readonly TurnSight turns = new();
    private LatencyHistogram open = new();
    private LatencyHistogram closed = new();
    private RequestCounts counts;
    private LastErrors lastErrors;

    public string Site => site;

    /// <returns>What must be told; null for a request like the one before.</returns>
    public AnswerTurn? Count(int status, TimeSpan elapsed, string way)
    {
        lock (gate)
        {
            counts = counts.With(status);
            if (status >= 500)
            {
                lastErrors = lastErrors.With(status, time.GetUtcNow() - elapsed);
            }
            open.Add(elapsed);
            return turns.See(site, status, way, time);
        }
    }

    /// <inheritdoc cref="TurnSight.Resume"/>
    public void Resume(bool wasFailing)
    {
        lock (gate)
        {
            turns.Resume(wasFailing);
        }
    }

    /// <summary>Takes what was counted. The histogram is the caller's until the next call.</summary>
    public (RequestCounts Counts, LatencyHistogram Latencies, LastErrors LastErrors) Close()
    {
        lock (gate)
        {
            var (taken, errors) = (counts, lastErrors);
            (counts, lastErrors) = (default, default);
            (open, closed) = (closed, open);
            open.Clear();
            return (taken, closed, errors);
        }
    }
}
