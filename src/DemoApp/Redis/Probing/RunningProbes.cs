namespace DemoApp.Redis.Probing;

/// <summary>The probes of a prober that are in progress. Disposing cancels them.</summary>
internal sealed class RunningProbes(
    Func<Probe, CancellationToken, Task<PingResult>> start, TimeProvider time, CancellationToken cancellationToken) : IDisposable
{
    private readonly List<(Probe Probe, Task<PingResult> Task, CancellationTokenSource Cancellation)> running = [];

    /// <summary>Starts what the state needs, cancels the rest, and waits for the first result.</summary>
    public async Task<(Probe Probe, PingResult Result)> NextAsync(ProberState state)
    {
        CancelAllExcept(state.Probes);
        foreach (var probe in state.Probes.Except(running.Select(entry => entry.Probe)).ToArray())
        {
            Add(probe, token => start(probe, token));
        }
        if (state.Timeout is { } timeout)
        {
            Add(Probe.Timer, token => DelayAsync(timeout, token));
        }

        var first = await Task.WhenAny(running.Select(entry => entry.Task));
        var finished = running.Find(entry => entry.Task == first);
        running.Remove(finished);
        finished.Cancellation.Dispose();
        return (finished.Probe, await first);
    }

    public void Dispose() => CancelAllExcept([]);

    private void Add(Probe probe, Func<CancellationToken, Task<PingResult>> run)
    {
        var cancellation = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        running.Add((probe, run(cancellation.Token), cancellation));
    }

    private void CancelAllExcept(Probe[] kept)
    {
        foreach (var entry in running.FindAll(entry => !kept.Contains(entry.Probe)))
        {
            running.Remove(entry);
            entry.Cancellation.Cancel();
            entry.Cancellation.Dispose();
        }
    }

    private async Task<PingResult> DelayAsync(TimeSpan delay, CancellationToken token)
    {
        await Task.Delay(delay, time, token);
        return default;
    }
}
