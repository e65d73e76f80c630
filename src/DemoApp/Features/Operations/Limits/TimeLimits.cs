using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Storage;

namespace DemoApp.Features.Operations.Limits;

/// <summary>
/// Ends each failure whose time limit has passed, and retries until that is observed. Every replica does so; idempotency keys make each
/// attempt start only once. An emergency stop suspends it.
/// </summary>
internal sealed partial class TimeLimits(
    OperationLog log, OperationEngine engine, OperationKeeper keeper, ObservedStates worlds, TimeProvider time,
    ILogger<TimeLimits> logger) : BackgroundService
{
    private const int RetrySeconds = 2;
    private const int MaxRetrySeconds = 30;
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    /// <summary>For each open limit, the monotonic timestamps of its first observation and of its last attempt.</summary>
    private readonly Dictionary<string, (long Seen, long? Tried)> timestamps = new(StringComparer.Ordinal);

    /// <summary>Why a limit's last attempt could not start. That is newer than the failure of any attempt that did.</summary>
    private readonly Dictionary<string, string> refusals = new(StringComparer.Ordinal);

    private IEnumerable<OperationView> Open => log.Current.Where(view => view.TimeLimit is { IsOpen: true });

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        new Upkeep(log, time).RunAsync(() => Open.Any(), PollAsync, PollInterval, stoppingToken);

    private async Task PollAsync(CancellationToken ct)
    {
        foreach (var view in Open)
        {
            timestamps.TryAdd(view.Id, (time.GetTimestamp(), null));
            var (seen, tried) = timestamps[view.Id];
            var before = view.TimeLimit!;

            // The second condition covers a limit that was set by a clock ahead of this one.
            var isDue = time.GetUtcNow() >= before.At || time.GetElapsedTime(seen) >= before.At - view.StartedAt;
            var (limit, start) = TimeLimitPolicy.Next(view, worlds.Current, log.Current, isDue);
            var backoff = TimeSpan.FromSeconds(Math.Clamp(RetrySeconds * limit.Operations.Length, RetrySeconds, MaxRetrySeconds));
            if (start.Length > 0 && log.Stop is null && (tried is null || time.GetElapsedTime(tried.Value) >= backoff))
            {
                limit = await StartAsync(view, limit, start, ct);
                timestamps[view.Id] = (seen, time.GetTimestamp());
            }

            if (limit.IsOpen && refusals.TryGetValue(view.Id, out var refusal))
            {
                limit = limit with { Retrying = refusal };
            }

            if (limit != before)
            {
                await keeper.NoteAsync(view.Id, limit, ct);
            }

            if (limit.Retrying is { } why && before.Retrying is null)
            {
                Log.Retrying(logger, view.Id, why);
            }

            if (!limit.IsOpen)
            {
                timestamps.Remove(view.Id);
                refusals.Remove(view.Id);
            }
        }
    }

    private async Task<TimeLimitView> StartAsync(OperationView view, TimeLimitView limit, OperationRequest[] requests, CancellationToken ct)
    {
        var attempt = limit.Operations.IsEmpty ? "" : $", attempt {limit.Operations.Length + 1}";
        refusals.Remove(view.Id);
        foreach (var request in requests)
        {
            try
            {
                var key = $"time limit of {view.Id}{(request is RepairRequest repair ? $": {repair.Cluster}" : "")}{attempt}";
                var begun = await engine.StartAsync(request, new($"time limit of operation {view.Id}") { IsAutomatic = true }, key, ct);
                limit = limit with { Status = TimeLimitStatus.Started, InProgress = true, Operations = limit.Operations.Add(begun.Id) };
            }
            catch (OperationRefusedException e)
            {
                refusals[view.Id] = e.Message;
            }
        }

        return limit;
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning,
            Message = "The time limit of operation {Id} has passed, but the failure has not ended yet; retrying: {Why}")]
        public static partial void Retrying(ILogger logger, string id, string why);
    }
}
