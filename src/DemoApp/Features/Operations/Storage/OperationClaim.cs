using System.Collections.Immutable;
using DemoApp.Kubernetes;
using Microsoft.Extensions.Logging;

namespace DemoApp.Features.Operations.Storage;

/// <summary>
/// Leases held for one operation and renewed until it is disposed, which lets them go. While they cannot be renewed because nobody
/// answers, the operation goes on: its steps are such that two may do them. When another is seen to hold one, it is lost.
/// </summary>
internal sealed partial class OperationClaim : IAsyncDisposable
{
    private static readonly TimeSpan Parting = TimeSpan.FromSeconds(3);
    private readonly OperationClaims claims;
    private readonly string operation;
    private readonly OperationOptions options;
    private readonly TimeProvider time;
    private readonly ILogger logger;
    private readonly CancellationTokenSource lost = new();
    private readonly CancellationTokenSource over = new();
    private readonly Task renewing;
    private ImmutableDictionary<string, LeaseState?> held;

    public OperationClaim(
        OperationClaims claims, string operation, ImmutableDictionary<string, LeaseState?> held, OperationOptions options,
        TimeProvider time,
        ILogger logger)
    {
        (this.claims, this.operation, this.held, this.options, this.time, this.logger) = (claims, operation, held, options, time, logger);
        renewing = RenewAsync();
    }

    /// <summary>Cancelled when another replica holds a lease of it.</summary>
    public CancellationToken Lost => lost.Token;

    /// <summary>False: this program may not hold leases there.</summary>
    public bool MayHold { get; init; } = true;

    /// <summary>Whether the leases were asked for it, and are its own.</summary>
    public bool IsHeld => !held.ContainsValue(null);

    public async ValueTask DisposeAsync()
    {
        await over.CancelAsync();
        await renewing;
        using var limit = new CancellationTokenSource(Parting, time);
        await claims.ReleaseAsync(held.Values, limit.Token).WaitAsync(limit.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        lost.Dispose();
        over.Dispose();
    }

    private async Task RenewAsync()
    {
        using var timer = new PeriodicTimer(options.Renewal, time);
        try
        {
            while (await timer.WaitForNextTickAsync(over.Token))
            {
                foreach (var (name, lease) in held)
                {
                    if (!await RenewAsync(name, lease))
                    {
                        Log.Lost(logger, operation, name);
                        await lost.CancelAsync();
                        return;
                    }
                }
            }
        }
        catch (OperationCanceledException) when (over.IsCancellationRequested)
        {
        }
    }

    private async Task<bool> RenewAsync(string name, LeaseState? lease)
    {
        try
        {
            var renewed = lease is null ? null : await claims.HoldAsync(name, operation, lease, over.Token);
            // A write whose answer was lost counts too: what is there now decides.
            renewed ??= (await claims.TakeAsync(name, operation, over.Token)).Lease;
            held = held.SetItem(name, renewed);
            return renewed is not null;
        }
        catch (ApiAnswerException)
        {
            return true;
        }
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Another replica has taken over operation {Operation}: it holds Lease {Lease}")]
        public static partial void Lost(ILogger logger, string operation, string lease);
    }
}
