using StackExchange.Redis;

namespace DemoApp.Redis.Routes;

/// <summary>
/// Shows that a replication link is up now. An Active-Active database replicates a pub/sub message only over a live link, and each shard
/// has its own link.
/// </summary>
internal sealed class ReplicationHeartbeat(TimeProvider time)
{
    public const string Remedy = "Add these rules to the user's ACL: &shop:* +@pubsub";

    /// <summary>One of these names lies in each sixteenth of the hash slots, whether a database has 4,096 or 16,384 of them.</summary>
    private static readonly int[] Suffixes = [52, 162, 122, 12, 152, 62, 22, 112, 142, 72, 3, 102, 42, 172, 132, 352];

    /// <summary>The prefix keeps the channels within the shop's ACL.</summary>
    public static RedisChannel[] Channels { get; } = [.. Suffixes.Select(suffix => RedisChannel.Literal($"shop:check:{suffix}"))];

    /// <summary>
    /// Returns whether the user's ACL has pub/sub and the channels. It publishes, because the library reports a forbidden subscription as a
    /// missing connection.
    /// </summary>
    public static async Task<bool> IsAllowedAsync(IDatabase database)
    {
        try
        {
            await database.PublishAsync(Channels[0], RedisValue.EmptyString);
            return true;
        }
        catch (RedisServerException error) when (error.Message.StartsWith("NOPERM", StringComparison.Ordinal))
        {
            return false;
        }
    }

    /// <summary>Returns whether a message on every channel arrives in time.</summary>
    public async Task<bool> ArrivesAsync(IDatabase from, IDatabase to, TimeSpan within, CancellationToken ct)
    {
        RedisValue message = Guid.NewGuid().ToString("N");
        var subscriber = to.Multiplexer.GetSubscriber();
        var arrivals = Channels.ToDictionary(
            channel => channel, _ => new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously));
        try
        {
            await Task.WhenAll(Channels.Select(channel => subscriber.SubscribeAsync(channel, OnMessage))).WaitAsync(ct);
            await Task.WhenAll(Channels.Select(channel => from.PublishAsync(channel, message))).WaitAsync(ct);
            var all = Task.WhenAll(arrivals.Values.Select(arrival => arrival.Task));
            await all.WaitAsync(within, time, ct).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            return all.IsCompleted;
        }
        finally
        {
            await Task.WhenAll(Channels.Select(channel => subscriber.UnsubscribeAsync(channel, OnMessage, CommandFlags.FireAndForget)));
        }

        void OnMessage(RedisChannel channel, RedisValue received)
        {
            if (received == message)
            {
                arrivals[channel].TrySetResult();
            }
        }
    }
}
