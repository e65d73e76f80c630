using System.Threading.Channels;

namespace DemoApp.Composition.Board;

/// <summary>Starts one lab over when it is asked to, and keeps the outcome for the board to show.</summary>
internal sealed class TeamResetter(LabClient lab, TimeProvider time)
{
    private static readonly StartOver Running = new(StartOverStatus.Running, "Starting over.");

    private readonly Channel<bool> requests = Channel.CreateUnbounded<bool>();
    private readonly Lock gate = new();
    private volatile StartOver? last;
    private int pending;

    /// <summary>Null until somebody has asked.</summary>
    public StartOver? Last => last;

    /// <summary>A request that arrives during a reset runs after it.</summary>
    /// <param name="forget">Whether the lab also forgets the team's results.</param>
    public void Request(bool forget)
    {
        lock (gate)
        {
            pending++;
            last = Running;
        }
        requests.Writer.TryWrite(forget);
    }

    public async Task RunAsync(CancellationToken ct)
    {
        await foreach (var forget in requests.Reader.ReadAllAsync(ct))
        {
            var outcome = new StartOver(StartOverStatus.Failed, "The board has failed. Its log says why.");
            try
            {
                outcome = await StartOverAsync(forget, ct);
            }
            finally
            {
                lock (gate)
                {
                    pending--;
                    last = pending > 0 ? Running : outcome;
                }
            }
        }
    }

    private async Task<StartOver> StartOverAsync(bool forget, CancellationToken ct)
    {
        var known = "No reset is confirmed.";
        try
        {
            var reset = await lab.StartResetAsync(ct);
            known = "The reset has started, and its outcome is unknown.";
            while (reset.Result is null)
            {
                // A lab with too many waiting calls answers at once.
                await Task.Delay(TimeSpan.FromMilliseconds(500), time, ct);
                reset = await lab.AwaitOperationAsync(reset.Id, ct);
            }
            if (reset.Status != "succeeded")
            {
                return new(StartOverStatus.Failed, $"{reset.Result} Its results are kept.");
            }
            if (!forget)
            {
                return new(StartOverStatus.Succeeded, "Reset. Its results are kept.");
            }

            known = "Reset, but it may still have its results.";
            await lab.ForgetProgressAsync(ct);
            return new(StartOverStatus.Succeeded, "Reset, and its results are forgotten.");
        }
        catch (LabException e)
        {
            return new(StartOverStatus.Failed, $"{known} {e.Message}");
        }
    }
}
