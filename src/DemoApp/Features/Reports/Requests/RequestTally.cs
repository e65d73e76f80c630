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

    public string Site => site;

    /// <returns>What must be told; null for a request like the one before.</returns>
    public AnswerTurn? Count(int status, TimeSpan elapsed, string way)
    {
        lock (gate)
        {
            counts = counts.With(status);
            open.Add(elapsed);
            return turns.See(site, status, way, time);
        }
    }

    /// <summary>Takes what was counted. The histogram is the caller's until the next call.</summary>
    public (RequestCounts Counts, LatencyHistogram Latencies) Close()
    {
        lock (gate)
        {
            var taken = counts;
            counts = default;
            (open, closed) = (closed, open);
            open.Clear();
            return (taken, closed);
        }
    }
}
