namespace DemoApp.Tester.Wire;

/// <summary>A command with its outcome, or a subscription to one channel. Times count from the start of the test.</summary>
/// <param name="Cluster">The index of the address that the client connected to.</param>
/// <param name="Connection">Is unique within the test.</param>
internal sealed record Exchange(Activity Activity, int Cluster, int Connection, TimeSpan SentAt)
{
    public const int SentinelNode = -1;

    /// <summary>With Sentinel, the index of the server that it went to, or <see cref="SentinelNode"/>. All are in cluster 0.</summary>
    public int Node { get; init; }

    /// <summary>The number of the database that its connection had selected.</summary>
    public int Database { get; init; }

    /// <summary>It is false if the proxy was silent, so that the server never got the command.</summary>
    public bool IsForwarded { get; init; } = true;

    public bool IsWrite { get; init; }

    /// <summary>Whether it sets its key only if there is none, as a lock does.</summary>
    public bool IsSetIfAbsent { get; init; }

    /// <inheritdoc cref="RedisCommand.IsConfigProbe"/>
    public bool IsConfigProbe { get; init; }

    /// <summary>Tells apart the first keys of commands that have the same pattern.</summary>
    public int KeyHash { get; init; }

    /// <summary>The commands that write or publish, and that its script's source names. It has none if that source is unknown.</summary>
    public IReadOnlyList<string> ScriptWrites { get; init; } = [];

    /// <summary>The patterns of all keys of a script that pushes.</summary>
    public IReadOnlyList<string> ScriptKeys { get; init; } = [];

    /// <summary>Whether it appends to a list or a stream, or runs a script that may.</summary>
    public bool IsPush { get; init; }

    /// <summary>The timeout of a blocking read; <see cref="TimeSpan.MaxValue"/> if it has none.</summary>
    public TimeSpan? BlocksFor { get; init; }

    /// <summary>The key patterns from which it may take a job, by a blocking read, a pop or a script that pops.</summary>
    public IReadOnlyList<string> Queues { get; init; } = [];

    /// <summary>The numbers of the HTTP requests whose <see cref="RequestToken"/> it writes.</summary>
    public IReadOnlyList<long> Tokens { get; init; } = [];

    /// <summary>What it does to each of its keys. It has none if it is no write, or if its condition has kept it from writing.</summary>
    public IReadOnlyList<KeyWrite> KeyWrites { get; init; } = [];

    /// <summary>The numbers of the HTTP requests whose token it took out of Redis, in a job or a message.</summary>
    public IReadOnlyList<long> Taken { get; init; } = [];

    public TimeSpan? RepliedAt { get; init; }

    /// <summary>Whether its reply was nil, 0 or empty: a fetch that found no job, or a message that reached no subscriber.</summary>
    public bool IsEmpty { get; init; }

    /// <summary>The error reply, if it got one.</summary>
    public string? Error { get; init; }

    /// <summary>When the reply came, the subscription ended, or the connection was lost. It is null until then.</summary>
    public TimeSpan? EndedAt { get; init; }

    /// <summary>Whether the client ended it by closing the connection.</summary>
    public bool IsEndedByClient { get; init; }

    /// <summary>When a silent proxy closed its side of the connection, if it did.</summary>
    public TimeSpan? HungUpAt { get; init; }

    /// <summary>Whether the client ended this subscription on purpose.</summary>
    public bool IsUnsubscribed { get; init; }

    /// <summary>How many equal exchanges in quick succession this one stands for.</summary>
    public int Count { get; init; } = 1;

    public bool Succeeded => RepliedAt is not null && Error is null;

    /// <summary>The server runs what it has received, also if the connection breaks before the reply.</summary>
    public bool WasApplied => IsForwarded && Error is null;

    public bool IsOpen => EndedAt is null;

    public bool IsFromWorker => Activity.Worker > 0;

    public bool IsScript => Activity.Command is "FCALL" || Activity.Command.StartsWith("script ", StringComparison.Ordinal);

    public bool IsPublish => RedisCommand.IsPublish(Activity.Command);

    /// <summary>Whether it only keeps a key alive or short.</summary>
    public bool IsUpkeep => RunsOnly(RedisCommand.IsUpkeep);

    /// <summary>Whether it pushes, publishes or counts, so that no later write makes up for its loss.</summary>
    public bool IsEvent => Calls.Any(name => RedisCommand.IsPush(name) || RedisCommand.IsPublish(name) || RedisCommand.IsIncrement(name));

    /// <summary>Whether it has read its key, and found nothing.</summary>
    public bool IsMiss => IsWork && IsEmpty && (Activity.Command is "GETEX" or "HGETEX" || !(IsWrite || IsPublish));

    /// <summary>Whether its reply confirms a deletion. Libraries release a lock with a script that writes nothing else.</summary>
    public bool HasDeleted => Succeeded && !IsEmpty && RunsOnly(RedisCommand.IsDelete);

    public bool IsFetch => Queues is not [];

    public bool GotJob => IsFetch && Succeeded && !IsEmpty;

    /// <summary>Whether it is the application's own work, and no handshake, health check or talk with a Sentinel.</summary>
    public bool IsWork => Activity.Kind != ActivityKind.Housekeeping && !IsToSentinel;

    public bool IsToSentinel => Node == SentinelNode;

    /// <summary>The first word of the error, such as READONLY.</summary>
    public string? ErrorCode => Error?.Split(' ', 2)[0];

    private IReadOnlyList<string> Calls => IsScript ? ScriptWrites : [Activity.Command];

    /// <summary>Whether it ended at that time or later, or has not ended yet.</summary>
    public bool LastedUntil(TimeSpan time) => IsOpen || EndedAt >= time;

    private bool RunsOnly(Func<string, bool> isWanted) => Calls is not [] && Calls.All(isWanted);
}
