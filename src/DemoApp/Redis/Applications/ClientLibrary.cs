using System.Collections.Immutable;

namespace DemoApp.Redis.Applications;

/// <summary>
/// What a client library calls the settings that decide how an application comes through an outage. docs/your-app.md has the source of each.
/// </summary>
/// <param name="Reported">How it reports itself by CLIENT SETINFO; more may follow.</param>
/// <param name="Name">As people call it.</param>
/// <param name="Limit">What ends a wait on a connection that does not answer.</param>
/// <param name="Request">What ends a single request while the connection stays; null: the same.</param>
/// <param name="Pause">What sets the pause between its tries to connect; null: it connects when it is next used.</param>
internal sealed record ClientLibrary(string Reported, string Name, string Limit, string? Request, string? Pause)
{
    public static readonly ClientLibrary Unknown = new("", "Its client", "the read timeout of that client", null, null);

    private static readonly ImmutableArray<ClientLibrary> All =
    [
        new("SE.Redis", "StackExchange.Redis", "connectTimeout while it connects, then four times asyncTimeout", "asyncTimeout", "ReconnectRetryPolicy"),
        new("redis-py", "redis-py", "socket_timeout", null, null),
        new("ioredis", "ioredis", "socketTimeout", "commandTimeout", "retryStrategy"),
        new("node-redis", "node-redis", "socket.socketTimeout", "commandOptions.timeout", "socket.reconnectStrategy"),
        new("jedis", "Jedis", "socketTimeoutMillis", null, null),
        new("Lettuce", "Lettuce", "the timeout of its RedisURI", null, "the reconnectDelay of its ClientResources"),
        new("go-redis", "go-redis", "ReadTimeout", null, null),
    ];

    /// <param name="library">With its version.</param>
    public static ClientLibrary Find(string? library) =>
        All.FirstOrDefault(one => library?.StartsWith(one.Reported, StringComparison.OrdinalIgnoreCase) == true) ?? Unknown;
}
