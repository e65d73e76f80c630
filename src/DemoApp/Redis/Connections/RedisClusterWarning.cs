using Microsoft.Extensions.Logging;
using StackExchange.Redis;

namespace DemoApp.Redis.Connections;

/// <summary>Logs a warning at startup if the database is a Redis Cluster, whose partial outages are not supported.</summary>
internal static partial class RedisClusterWarning
{
    public static void Say(ILogger logger, string site, IDatabase database)
    {
        if (ShardProbe.IsCluster(database))
        {
            IsCluster(logger, site);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The database in {Site} is a Redis Cluster. Partial outages are not supported: while a shard is down, all requests fail")]
    private static partial void IsCluster(ILogger logger, string site);
}
