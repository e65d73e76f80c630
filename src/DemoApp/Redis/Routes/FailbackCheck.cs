using StackExchange.Redis;

namespace DemoApp.Redis.Routes;

/// <summary>
/// Decides whether a database has caught up with the one that has stood in for it. A repaired database answers before it has its data, so a
/// key has to arrive, and the way back shows that it accepts writes. A key can also arrive by a resync while the link is down, so Redis'
/// guide to failover asks for pub/sub messages too.
/// </summary>
/// <param name="maxLag">How long each key and message may take.</param>
internal sealed partial class FailbackCheck(TimeSpan maxLag, TimeProvider time, ILogger logger)
{
    private readonly ReplicationMarker marker = new(time);
    private readonly ReplicationHeartbeat heartbeat = new(time);

    public async Task<bool> IsCaughtUpAsync(IDatabase mine, IDatabase theirs, CancellationToken ct)
    {
        if (!await marker.ArrivesAsync(theirs, mine, maxLag, ct) || !await marker.ArrivesAsync(mine, theirs, maxLag, ct))
        {
            return false;
        }

        try
        {
            return await heartbeat.ArrivesAsync(theirs, mine, maxLag, ct) && await heartbeat.ArrivesAsync(mine, theirs, maxLag, ct);
        }
        catch (RedisServerException error) when (error.Message.StartsWith("NOPERM", StringComparison.Ordinal))
        {
            // The ACL that earlier releases documented has no channels, and such a shop must still fail back.
            LogNoChannels(logger);
            return true;
        }
    }

    [LoggerMessage(LogLevel.Warning, "Route group: the failback relies on keys alone. Add &shop:* +@pubsub to the Redis user's ACL")]
    private static partial void LogNoChannels(ILogger logger);
}
