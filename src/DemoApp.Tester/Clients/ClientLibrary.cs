using System.Collections.Immutable;

namespace DemoApp.Tester.Clients;

/// <summary>
/// A client library and the settings that get it through an outage. The clients in tests/libraries run with exactly these settings.
/// For a library that the tests do not run, it describes the behaviour that is needed.
/// </summary>
/// <param name="Reported">The prefix of the name that the library sends with CLIENT SETINFO.</param>
/// <param name="Name">The display name.</param>
/// <param name="Timeout">Limits how long a request waits.</param>
/// <param name="Reconnect">Makes it reconnect soon after the database returns.</param>
/// <param name="DeadConnections">Makes it replace a connection that never responds.</param>
internal sealed record ClientLibrary(string Reported, string Name, string Timeout, string Reconnect, string DeadConnections)
{
    private const string NodeTimeout = "commandOptions: { timeout: 1000, rejectInFlight: true }, "
        + "pingInterval: 500, socket: { socketTimeout: 1000, reconnectStrategy: 250 }";

    public static readonly ClientLibrary Unknown = new(
        "", "your Redis client",
        Timeout: "a connect and read timeout of 1 s, without retries",
        Reconnect: "automatic reconnects, at most 250 ms apart",
        DeadConnections: "a read timeout of 1 s that closes the connection")
    {
        IsProved = false,
    };

    public static readonly ImmutableArray<ClientLibrary> All =
    [
        // Commands that are queued while it is disconnected time out by syncTimeout, even asynchronous ones.
        // It drops a connection after four timeouts without a response. Its first reconnect sometimes fails, and the retry policy then
        // decides whether it is back in time.
        new("SE.Redis", "StackExchange.Redis",
            Timeout: "syncTimeout=400,asyncTimeout=400",
            Reconnect: "ReconnectRetryPolicy = new LinearRetry(500)",
            DeadConnections: "syncTimeout=400,asyncTimeout=400 with ReconnectRetryPolicy = new LinearRetry(500)")
        {
            Multiplexes = true,
            Subscriber = "protocol=resp3,keepAlive=1,syncTimeout=400,asyncTimeout=400 with ReconnectRetryPolicy = new LinearRetry(500)",
            ColdStart = "abortConnect=false",
            // Version 4 waits out three attempts of 5 s before its first connect throws.
            ColdStartOutage = TimeSpan.FromSeconds(20),
            ReadOnly = "version 4 and a host name",
            ReadOnlyNote = "The test gives you a name if your own connection string has one.\n"
                + "With an IP address or version 3, use ConfigCheckSeconds = 1 with the hosted service LeaveReplica.",
            TimeoutChecks = "HeartbeatInterval = TimeSpan.FromMilliseconds(100)",
            Fallback = "In a .NET cache, HybridCache does that, and IDistributedCache does not.",
            Page = "docs/aspnet-core.md",
            AddressWithOptions = "ConnectionStrings__redis={address},OPTIONS",
            Sentinel = new("syncTimeout=400,asyncTimeout=400,abortConnect=false", null, null, null),
        },
        new("ioredis", "ioredis",
            Timeout: "commandTimeout: 1000",
            Reconnect: "retryStrategy: () => 250",
            DeadConnections: "socketTimeout: 1000")
        {
            Multiplexes = true,
            ReadOnly = "reconnectOnError: (error) => error.message.startsWith(\"READONLY\")",
            Sentinel = new("commandTimeout: 1000", "failoverDetector: true", "sentinelCommandTimeout: 500", "failoverDetector: true"),
        },

        // socketTimeout is an idle timer: it needs pingInterval, and never fires on a connection that concurrent requests write to.
        // The default reconnectStrategy leaves the client closed after it. A pool replaces the client, so it needs the same options.
        new("node-redis", "node-redis",
            Timeout: NodeTimeout,
            Reconnect: "socket: { reconnectStrategy: 250 }",
            DeadConnections: $"createClientPool({{ {NodeTimeout} }}, {{ maximum: 10, acquireTimeout: 500 }})")
        {
            Multiplexes = true,
            DeadConnectionsNote = "Use a pool only for your own calls. A library that expects a client may hang on it, as Keyv does.",
            Sentinel = new(null, null, "sentinelClientOptions: { pingInterval: 500, socket: { socketTimeout: 1000 } }", null),
        },
        new("redis-py", "redis-py",
            Timeout: "socket_timeout=1, retry=Retry(NoBackoff(), 0)",
            Reconnect: "retry=Retry(NoBackoff(), 0)",
            DeadConnections: "socket_timeout=1, retry=Retry(NoBackoff(), 0)")
        {
            AddressWithOptions = "REDIS_URL={url}?OPTIONS",
            Sentinel = new(
                Timeout: "socket_timeout=1, retry=Retry(NoBackoff(), 0)",
                HungMaster: "socket_timeout=1, retry=Retry(NoBackoff(), 0)",
                HungSentinel: """sentinel_kwargs={"socket_timeout": 0.3, "retry": Retry(NoBackoff(), 0)}""",
                Switchover: null),
        },
        Unknown with { Reported = "jedis", Name = "Jedis" },
        Unknown with { Reported = "Lettuce", Name = "Lettuce", Multiplexes = true },
        Unknown with { Reported = "go-redis", Name = "go-redis" },
    ];

    /// <summary>Whether it queues requests for a shared connection, so that a caller's wait can differ from what testdb sees.</summary>
    public bool Multiplexes { get; private init; }

    /// <summary>Whether the tests run this library with these settings.</summary>
    public bool IsProved { get; private init; } = true;

    public SentinelSettings? Sentinel { get; private init; }

    /// <summary>Makes a subscriber replace a connection that never responds; null if it has no such setting.</summary>
    public string? Subscriber { get; private init; }

    /// <summary>Makes it reconnect when its server has become a replica; null if it has no such setting.</summary>
    public string? ReadOnly { get; private init; }

    /// <summary>Sentences for those whom <see cref="ReadOnly"/> does not help; null if it helps everybody.</summary>
    public string? ReadOnlyNote { get; private init; }

    /// <summary>The same for <see cref="DeadConnections"/>.</summary>
    public string? DeadConnectionsNote { get; private init; }

    /// <summary>Lets the application start while Redis is down; null if it has no such setting.</summary>
    public string? ColdStart { get; private init; }

    /// <summary>An outage that outlasts its first attempts to connect; null if the usual one does.</summary>
    public TimeSpan? ColdStartOutage { get; private init; }

    /// <summary>Makes it notice a timeout at once; null if it does so by default.</summary>
    public string? TimeoutChecks { get; private init; }

    /// <summary>A sentence that names what lets a request go on without Redis; null if nothing is known to.</summary>
    public string? Fallback { get; private init; }

    /// <summary>The page of the manual that shows these settings in a whole service; null if there is none.</summary>
    public string? Page { get; private init; }

    /// <summary>The value of <c>--env</c> that puts its timeouts into its address; null if they usually are in code.</summary>
    public string? AddressWithOptions { get; private init; }

    /// <param name="library">The reported name, followed by the version.</param>
    public static ClientLibrary Find(string? library) =>
        All.FirstOrDefault(known => library?.StartsWith(known.Reported, StringComparison.OrdinalIgnoreCase) == true) ?? Unknown;
}
