using System.Net.Sockets;
using DemoApp.Platform;
using DemoApp.Redis.Probing;
using StackExchange.Redis;

namespace DemoApp.Redis.Connections;

/// <summary>
/// Chooses the keys that test a Redis Cluster. PING has no key, so it succeeds even if most shards are out of reach.
/// </summary>
internal static class ShardProbe
{
    /// <summary>The prober reads the shards at most this often.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private static readonly string[] Keys = [.. AllKeys().Take(64)];

    public static bool IsCluster(IDatabase database) =>
        database.Multiplexer.GetServers().Any(server => server.ServerType == ServerType.Cluster);

    /// <summary>Returns one key for each primary, and none for a database that is no Redis Cluster.</summary>
    public static string[] ChooseKeys(IDatabase database)
    {
        if (!IsCluster(database))
        {
            return [];
        }

        var servers = database.Multiplexer.GetServers().OrderByDescending(server => server.IsConnected);
        var cluster = servers.Select(server => server.ClusterConfiguration).FirstOrDefault(configuration => configuration is not null);
        if (cluster is null)
        {
            // A user who may not run CLUSTER NODES gets no list of the primaries. These keys then show which slots are out of reach.
            return Keys;
        }

        var primaries = cluster.Nodes.Where(node => node is { IsReplica: false, Slots.Count: > 0 });
        var keyOfEachPrimary = primaries.Select(primary => AllKeys().First(key => Owns(primary, database.Multiplexer.HashSlot(key))));
        // Slots that no primary owns fail too.
        var keysWithoutPrimary = Keys.Where(key => cluster.GetBySlot(key) is null);
        return [.. keyOfEachPrimary, .. keysWithoutPrimary.Take(1)];

        static bool Owns(ClusterNode primary, int slot) => primary.Slots.Any(range => range.From <= slot && slot <= range.To);
    }

    /// <summary>Returns whether the server replies MOVED for any key. The library would hide that by following it.</summary>
    /// <param name="settings">Must have a password, and no TLS.</param>
    /// <returns>False if it serves every key. Null if that is unknown, because it is down or replies with other errors.</returns>
    public static async Task<bool?> RedirectsAsync(ConfigurationOptions settings, TimeSpan limit, CancellationToken cancellationToken)
    {
        using var timeout = new LinkedTimeout(limit, TimeProvider.System, cancellationToken);
        using var socket = RawSockets.Create(settings.EndPoints[0]);
        try
        {
            await socket.ConnectAsync(settings.EndPoints[0], timeout.Token);
            await using var stream = new NetworkStream(socket);
            byte[] request =
                [.. RawCommands.Auth(settings.User, settings.Password), .. Keys.SelectMany(key => RawCommands.Command("HGETALL", key))];
            await stream.WriteAsync(request, timeout.Token);
            using var replies = new StreamReader(stream);
            return await FindRedirectAsync(replies, timeout.Token);
        }
        catch (Exception error) when (IsNetworkFailure(error) && !cancellationToken.IsCancellationRequested)
        {
            return null;
        }
    }

    private static bool IsNetworkFailure(Exception error) => error is SocketException or IOException or OperationCanceledException;

    private static async Task<bool?> FindRedirectAsync(StreamReader replies, CancellationToken cancellationToken)
    {
        var servesEveryKey = true;
        // AUTH and each missing key get a reply of one line.
        for (var line = 0; line <= Keys.Length; line++)
        {
            var reply = await replies.ReadLineAsync(cancellationToken);
            if (reply?.StartsWith("-MOVED ", StringComparison.Ordinal) == true)
            {
                return true;
            }
            var isAuthReply = line == 0;
            var isSuccess = reply is [not '-', ..];
            if (!isAuthReply && !isSuccess)
            {
                servesEveryKey = false;
            }
        }
        return servesEveryKey ? false : null;
    }

    /// <summary>The keys do not exist. The prefix keeps them within the shop's ACL.</summary>
    private static IEnumerable<string> AllKeys() => Enumerable.InfiniteSequence(0, 1).Select(number => $"shop:probe:{number}");
}
