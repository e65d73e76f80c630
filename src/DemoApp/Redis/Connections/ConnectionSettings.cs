using DemoApp.Platform.Loopback;
using StackExchange.Redis;

namespace DemoApp.Redis.Connections;

/// <summary>How the library is set up for a connection that is watched, judged and replaced from outside.</summary>
internal static class ConnectionSettings
{
    private static readonly CommandMap WithoutConfig = CommandMap.Create(["CONFIG"], available: false);

    /// <summary>A request takes one round trip; TCP, TLS and the client's handshake together take eight or more.</summary>
    public static TimeSpan ConnectTimeout(TestdbOptions options) => options.Deadline * 6;

    /// <param name="access">Stays as it is.</param>
    public static ConfigurationOptions Of(ConfigurationOptions access, string clientName, TestdbOptions options)
    {
        var configuration = access.Clone();
        configuration.AbortOnConnectFail = true;
        configuration.BacklogPolicy = BacklogPolicy.FailFast;
        configuration.ConnectRetry = 1;
        // By default a connect waits for every node of a Redis Cluster, and for every replica that a Sentinel names, even a dead one.
        configuration.ConnectMode = ConnectMode.OnDemand;
        configuration.BeforeSocketConnect += (endpoint, _, socket) => socket.DisableSynRetriesOnLoopback(endpoint);
        // The deadlines are ours; the library's only bound what a forgotten call may hold.
        // They also count the time in which this process does not run, so a connect gets far more than ours.
        configuration.ConnectTimeout = (int)(options.Deadline * 20).TotalMilliseconds;
        // The default pause is half of that. Without its given node, a Redis Cluster depends on the library's own reconnects.
        configuration.ReconnectRetryPolicy = new LinearRetry((int)(options.Deadline * 4).TotalMilliseconds);
        configuration.AsyncTimeout = (int)(options.Deadline * 3).TotalMilliseconds;
        // What its heartbeat would find is found by the probers, and sooner.
        configuration.HeartbeatInterval = options.Deadline * 3;
        configuration.ClientName ??= clientName;
        // The handshake sends one command at a time, so leaving out CLIENT SETINFO saves two round trips.
        configuration.SetClientLibrary = false;
        // The library counts INFO and CLIENT LIST as admin commands.
        configuration.AllowAdmin = true;
        LeaveOutHousekeeping(configuration);
        return configuration;
    }

    /// <summary>Turns off what the library sends for itself, and the shop's ACL refuses. No call's wait depends on it.</summary>
    public static void LeaveOutHousekeeping(ConfigurationOptions configuration)
    {
        // The periodic check sends ROLE, which Redis Enterprise lacks too. The probers notice a replica.
        configuration.ConfigCheckSeconds = 0;
        if (configuration.CommandMap == CommandMap.Default)
        {
            configuration.CommandMap = WithoutConfig;
        }
        // No pub/sub connection and no keys of the library's own in the workshop's database.
        configuration.ConfigurationChannel = "";
        configuration.TieBreaker = "";
    }
}
