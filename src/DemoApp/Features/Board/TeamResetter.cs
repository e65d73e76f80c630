using System.Threading.Channels;
using Polly;

namespace DemoApp.Features.Board;

/// <summary>Starts one lab over when it is asked to, and keeps the outcome for the board to show.</summary>
internal sealed class TeamResetter(string team, LabClient lab, ForgetStore forgets, TimeProvider time)
{
    private static readonly StartOver Running = new(StartOverStatus.Running, "Starting over.");

    /// <summary>All labs of a class may start on one node at once.</summary>
    private static readonly TimeSpan NewLabTimeout = TimeSpan.FromMinutes(3);

    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(1);

    private readonly Channel<bool> requests = Channel.CreateUnbounded<bool>();
    private readonly Lock gate = new();
    private volatile StartOver? last;
    private int pending;

    /// <summary>Null until somebody has asked.</summary>
    public StartOver? Last => last;

    /// <inheritdoc cref="ForgetStore.Find"/>
    public DateTimeOffset? ForgetRequestedAt => forgets.Find(team);

    /// <summary>A request that arrives during a reset runs after it.</summary>
    /// <param name="forget">Whether the lab is replaced with a new one, and not only reset.</param>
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
                outcome = forget ? await ReplaceAsync(ct) : await ResetAsync(ct);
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

    private async Task<StartOver> ReplaceAsync(CancellationToken ct)
    {
        var known = "No new lab is confirmed.";
        forgets.Add(team, time.GetUtcNow());
        try
        {
            // If a call was accepted and only its response is lost, the next one deletes a lab that nobody has used yet.
            await RetryAsync(lab.RequestNewLabAsync, error => error.Problem is LabProblem.Silent or LabProblem.Down, ct);
            known = "The lab is not back yet, and will be new when it starts.";
            await RetryAsync(lab.CheckReadyAsync, _ => true, ct);
            forgets.Remove(team);
            return new(StartOverStatus.Succeeded, "It is a new lab.");
        }
        catch (LabException e)
        {
            return new(StartOverStatus.Failed, $"{known} {e.Message}");
        }
    }

    private async Task RetryAsync(Func<CancellationToken, Task> call, Func<LabException, bool> isTransient, CancellationToken ct)
    {
        var started = time.GetTimestamp();
        // A timeout around the retry would replace the lab's last error, which the row has to show.
        var retry = new ResiliencePipelineBuilder { TimeProvider = time }
            .AddRetry(new()
            {
                MaxRetryAttempts = int.MaxValue,
                Delay = RetryInterval,
                ShouldHandle = new PredicateBuilder()
                    .Handle<LabException>(error => isTransient(error) && time.GetElapsedTime(started) < NewLabTimeout),
            })
            .Build();
        await retry.ExecuteAsync(async token => await call(token), ct);
    }

    private async Task<StartOver> ResetAsync(CancellationToken ct)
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
            return new(StartOverStatus.Succeeded, "Reset. Its results are kept.");
        }
        catch (LabException e)
        {
            return new(StartOverStatus.Failed, $"{known} {e.Message}");
        }
    }
}
