using System.Threading.Channels;
using DemoApp.Platform;

namespace DemoApp.Features.Operations.Model;

/// <summary>Limits a step's wait for its first sign of progress, so that a missing controller is noticed before the deadline.</summary>
/// <param name="Why">Says what is missing, and what to do.</param>
internal sealed record StepTimeout(TimeSpan Limit, string Why)
{
    /// <summary>Turns the step's last progress into its result. Without it, the step fails.</summary>
    public Func<StepProgress, StepProgress>? Outcome { get; init; }

    /// <summary>Returns the next observation. One that is already queued counts, even after the limit.</summary>
    /// <param name="waited">How much of the limit has passed.</param>
    /// <exception cref="TimeoutException">Nothing was observed within the limit.</exception>
    public async Task<T> NextAsync<T>(ChannelReader<T> seen, TimeSpan waited, TimeProvider time, CancellationToken ct)
    {
        if (seen.TryRead(out var next))
        {
            return next;
        }
        using var limit = new LinkedTimeout(waited < Limit ? Limit - waited : TimeSpan.Zero, time, ct);
        try
        {
            return await seen.ReadAsync(limit.Token);
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            throw new TimeoutException(Why);
        }
    }
}
