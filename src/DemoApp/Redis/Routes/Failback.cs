using StackExchange.Redis;

namespace DemoApp.Redis.Routes;

/// <summary>
/// Returns the group route to the site's own database once that has been healthy for a while, accepts writes and has caught up. If it
/// fails again soon afterwards, the next failback waits twice as long.
/// </summary>
internal sealed partial class Failback(ConnectionPool pool, TestdbOptions options, TimeProvider time, ILogger<Failback> logger)
{
    private static readonly TimeSpan MaxDelay = TimeSpan.FromMinutes(1);

    private readonly ReplicationMarker marker = new(time);
    private readonly ReplicationHeartbeat heartbeat = new(time);
    private TimeSpan delay = options.FailbackAfter;
    private long? failedBackAt;

    private RouteMember Local => pool.Members[0];

    /// <summary>Runs until it is cancelled, and never throws.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        while (!cancellationToken.IsCancellationRequested)
        {
            await Task.Delay(options.HedgeAfter, time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            try
            {
                UpdateDelay();
                await FailBackIfDueAsync(cancellationToken);
            }
            catch (Exception error) when (error is not OutOfMemoryException)
            {
                // One of the two databases did not reply, so the next round asks again.
                Log.NotYet(logger, Local.Route.Cluster, error.Message, error);
            }
        }
    }

    private void UpdateDelay()
    {
        if (failedBackAt is not { } since)
        {
            return;
        }
        if (pool.Active != Local)
        {
            delay = TimeSpan.FromTicks(Math.Min(delay.Ticks * 2, MaxDelay.Ticks));
            failedBackAt = null;
        }
        else if (time.GetElapsedTime(since) > MaxDelay)
        {
            delay = options.FailbackAfter;
            failedBackAt = null;
        }
    }

    private async Task FailBackIfDueAsync(CancellationToken cancellationToken)
    {
        var remote = pool.Active;
        if (remote == Local || Local.State is not { IsHealthy: true, HealthySince: { } since } || time.GetElapsedTime(since) < delay)
        {
            return;
        }
        var isCaughtUp = await IsCaughtUpAsync(remote, cancellationToken);
        // The local database may have failed again during that check.
        if (isCaughtUp && Local.State.IsHealthy && Local.State.HealthySince == since)
        {
            pool.Active = Local;
            failedBackAt = time.GetTimestamp();
            Log.Back(logger, Local.Route.Site, Local.Route.Cluster, remote.Route.Cluster);
        }
    }

    /// <summary>
    /// A repaired database answers before it has its data, so a key has to arrive. The way back shows that it accepts writes. A key can
    /// also arrive by a resync while the link is down, so Redis' guide to failover asks for pub/sub messages too.
    /// </summary>
    private async Task<bool> IsCaughtUpAsync(RouteMember remote, CancellationToken cancellationToken) =>
        Local.Database is { } mine && remote.Database is { } theirs
        && await marker.ArrivesAsync(theirs, mine, options.FailbackLag, cancellationToken)
        && await marker.ArrivesAsync(mine, theirs, options.FailbackLag, cancellationToken)
        && await IsLinkUpAsync(theirs, mine, cancellationToken) && await IsLinkUpAsync(mine, theirs, cancellationToken);

    private async Task<bool> IsLinkUpAsync(IDatabase from, IDatabase to, CancellationToken cancellationToken)
    {
        try
        {
            return await heartbeat.ArrivesAsync(from, to, options.FailbackLag, cancellationToken);
        }
        catch (RedisServerException error) when (error.Message.StartsWith("NOPERM", StringComparison.Ordinal))
        {
            // The ACL that earlier releases documented has no channels, and such a shop must still fail back.
            Log.NoChannels(logger, Local.Route.Site);
            return true;
        }
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Information, Message = "Route group of {Site}: failed back to {Own} from {Other}")]
        public static partial void Back(ILogger logger, string site, string own, string other);

        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "Route group of {Site}: the failback relies on keys alone. Add &shop:* +@pubsub to the user's ACL")]
        public static partial void NoChannels(ILogger logger, string site);

        [LoggerMessage(Level = LogLevel.Debug, Message = "Route group: no failback to {Own} yet: {Reason}")]
        public static partial void NotYet(ILogger logger, string own, string reason, Exception cause);
    }
}
