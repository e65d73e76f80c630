using System.Net.Sockets;
using DemoApp.Platform;
using DemoApp.Redis.Probing;
using StackExchange.Redis;

namespace DemoApp.Redis.Connections;

/// <summary>
/// Asks a Redis Cluster for keys all over its hash slots. PING has no key, so it succeeds even if most shards are out of reach.
/// </summary>
internal static class ShardProbe
{
    /// <summary>The keys do not exist. The prefix keeps them within the shop's ACL.</summary>
    private static readonly string[] Keys = [.. Enumerable.Range(0, 64).Select(number => $"shop:probe:{number}")];

    public static bool IsCluster(IDatabase database) =>
        database.Multiplexer.GetServers().Any(server => server.ServerType == ServerType.Cluster);

    /// <summary>
    /// Fails as a request would that needs an unreachable shard. It sends nothing to a database that is no Redis Cluster.
    /// </summary>
    public static Task ReadAllAsync(IDatabase database) =>
        IsCluster(database) ? Task.WhenAll(Keys.Select(key => database.HashGetAllAsync(key))) : Task.CompletedTask;

    /// <summary>Returns whether the server replies MOVED for any key. The library would hide that by following it.</summary>
    /// <param name="settings">Must have a password, and no TLS.</param>
    public static async Task<bool> RedirectsAsync(ConfigurationOptions settings, CancellationToken cancellationToken)
    {
        using var timeout = new LinkedTimeout(TimeSpan.FromMilliseconds(settings.ConnectTimeout), TimeProvider.System, cancellationToken);
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(settings.EndPoints[0], timeout.Token);
        await using var stream = new NetworkStream(socket);
        byte[] request =
            [.. RawCommands.Auth(settings.User, settings.Password), .. Keys.SelectMany(key => RawCommands.Command("HGETALL", key))];
        await stream.WriteAsync(request, timeout.Token);

        // AUTH and each missing key get a reply of one line.
        using var replies = new StreamReader(stream);
        for (var line = 0; line <= Keys.Length; line++)
        {
            if (await replies.ReadLineAsync(timeout.Token) is { } reply && reply.StartsWith("-MOVED ", StringComparison.Ordinal))
            {
                return true;
            }
        }
        return false;
    }
}
