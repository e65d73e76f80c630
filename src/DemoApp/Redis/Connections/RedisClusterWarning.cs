using Microsoft.Extensions.Logging;
using StackExchange.Redis;

namespace DemoApp.Redis.Connections;

/// <summary>Says when the program starts what it does not support: one connection shows whether the database is a Redis Cluster.</summary>
internal static partial class RedisClusterWarning
{
    public static void Say(ILogger logger, string site, IDatabase database)
    {
        if (database.Multiplexer.GetServers().Any(server => server.ServerType == ServerType.Cluster))
        {
            IsCluster(logger, site);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "testdb of {Site} is a Redis Cluster, and partial outages are not supported: while one of its shards is down, every page fails")]
    private static partial void IsCluster(ILogger logger, string site);
}
