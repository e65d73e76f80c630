using DemoApp.Lab.Controllers;
using k8s.Models;
using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.Hosting.Apis.Claims;

/// <summary>Holds a Lease in a given cluster to keep a second lab out, because both would manage the same node and rec.</summary>
internal sealed partial class ClusterClaim(ClaimStore store, string cluster, TimeProvider time, ILogger logger) : IAsyncDisposable
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);
    private readonly CancellationTokenSource stop = new();
    private readonly DateTime acquired = time.Microseconds();
    private V1Lease? own;
    private V1LeaseSpec? acquiredSpec;
    private Task renewing = Task.CompletedTask;

    /// <summary>Fails with an <see cref="IOException"/> if another lab takes the Lease over, and is cancelled by disposal.</summary>
    public Task Held => renewing;

    /// <exception cref="IOException">Another lab holds the Lease.</exception>
    public async Task AcquireAsync(CancellationToken ct)
    {
        while (own is null)
        {
            var existing = await store.ReadAsync(ct);
            if (existing is not null && ClaimLease.IsHeld(existing))
            {
                await WaitForExpiryAsync(existing, ct);
            }

            own = await store.TryWriteAsync(existing, acquired, ct);
        }

        acquiredSpec = own.Spec;
        renewing = RenewAsync(stop.Token);
    }

    /// <summary>Releases the Lease, so that another lab need not wait for it to expire.</summary>
    public async ValueTask DisposeAsync()
    {
        await stop.CancelAsync();
        await renewing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (own is not null)
        {
            await store.LeaveAsync(own);
        }

        stop.Dispose();
    }

    /// <summary>Returns when the Lease is released or has expired, and throws if its holder renews it.</summary>
    private async Task WaitForExpiryAsync(V1Lease existing, CancellationToken ct)
    {
        var (since, timeout) = (time.GetTimestamp(), ClaimLease.ExpiryTimeout(existing, time.GetUtcNow()));
        Log.Waiting(logger, cluster, existing.Spec.HolderIdentity, timeout.TotalSeconds);
        while (time.GetElapsedTime(since) < timeout)
        {
            await Task.Delay(PollInterval, time, ct);
            if (await store.ReadAsync(ct) is not { } now || !ClaimLease.IsHeld(now))
            {
                return;
            }

            if (!ClaimLease.IsUnrenewed(existing, now))
            {
                throw new IOException(
                    $"cluster {cluster} is in use by another lab: {now.Spec.HolderIdentity} (machine and data directory). "
                    + "Stop that one, or set Lab:Kubeconfig to other clusters.");
            }
        }
    }

    private async Task RenewAsync(CancellationToken ct)
    {
        while (true)
        {
            await Task.Delay(ClaimLease.RenewInterval, time, ct);
            if (await TryRenewAsync(ct) is { } other)
            {
                own = null;
                throw new IOException(
                    $"cluster {cluster} was taken over by another lab: {other} (machine and data directory). This lab stops: it had not "
                    + $"renewed its claim for {ClaimLease.DurationSeconds} s, perhaps because the machine was asleep.");
            }
        }
    }

    /// <returns>The other lab that holds the Lease now. Null if there is none, or if the server does not answer.</returns>
    private async Task<string?> TryRenewAsync(CancellationToken ct)
    {
        try
        {
            if (await store.TryWriteAsync(own, acquired, ct) is { } renewed)
            {
                own = renewed;
                return null;
            }

            var existing = await store.ReadAsync(ct);
            if (existing is not null && ClaimLease.IsHeld(existing) && !ClaimLease.IsSameClaim(existing.Spec, acquiredSpec!))
            {
                return existing.Spec.HolderIdentity;
            }

            // Somebody edited or deleted the Lease. The next renewal restores it.
            own = existing;
            return null;
        }
        catch (Exception e) when (ClaimStore.IsOfServer(e) && !ct.IsCancellationRequested)
        {
            return null;
        }
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning,
            Message = "Lab: cluster {Cluster} was in use by another lab, {Holder}. Waiting up to {Seconds} s to see "
            + "whether it still is")]
        public static partial void Waiting(ILogger logger, string cluster, string holder, double seconds);
    }
}
