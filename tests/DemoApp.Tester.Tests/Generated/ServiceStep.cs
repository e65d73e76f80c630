namespace DemoApp.Tester.Tests.Generated;

internal enum StepKind
{
    /// <summary>SET NX, and DEL after its sender's other steps.</summary>
    Lock,

    /// <summary>A lock that a script releases.</summary>
    ScriptLock,
    Expire,

    /// <summary>SET of one key to the id, so that the ids replace each other.</summary>
    Latest,

    /// <summary>A GET that misses, and then SETEX.</summary>
    Cache,

    /// <summary>A GETEX that misses, and then SETEX.</summary>
    SlidingCache,

    /// <summary>A cache that also adds each key to a set.</summary>
    TaggedCache,
    Record,

    /// <summary>SET of the id under a key that has the service's next number.</summary>
    Numbered,

    /// <summary>SET NX, and then a script that could delete the key, and updates it.</summary>
    Claim,

    /// <summary>SET NX of a new key, and DEL of an old one with the same pattern.</summary>
    Rotate,

    /// <summary>SADD of the id.</summary>
    Member,

    /// <summary>A GET of a list of items, and a SET of that list with one more.</summary>
    Cart,
    Push,
    Publish,

    /// <summary>INCR, which never has the request's id.</summary>
    Count,
}

/// <summary>What a step does when Redis is down.</summary>
internal enum OnError
{
    /// <summary>It answers 503. After the response, it retries.</summary>
    Fail,

    /// <summary>It goes on, and retries the command in the background.</summary>
    Outbox,

    /// <summary>It goes on without the command.</summary>
    Drop,
}

/// <summary>What a step sends when it retries a write.</summary>
internal enum Replay
{
    Same,

    /// <summary>Another command that stores the id under the same key, such as MSET for SET.</summary>
    OtherCommand,

    /// <summary>The same command with another key, which nobody reads.</summary>
    OtherKey,

    /// <summary>Only a command that names the id and stores nothing, such as EXPIRE, DEL or SREM.</summary>
    Expire,
    Delete,

    /// <summary>A cart with only the new item, because the step has taken its failed read for an empty cart.</summary>
    FromEmpty,

    /// <summary>The cart as it was before the fault, with the new item.</summary>
    FromStale,

    /// <summary>The same command, after which the service numbers its keys from 1 again.</summary>
    Renumbered,
}

internal enum Sender
{
    Request,

    /// <summary>A task that starts with the response.</summary>
    Task,

    /// <summary>A timer that sends what the requests have buffered.</summary>
    Batch,

    /// <summary>The worker, when it has done the request's job.</summary>
    Worker,
}

/// <summary>A read of the step's key before its commands. Its error is ignored.</summary>
internal enum Lookup
{
    None,
    Hit,
    Miss,
}

internal sealed record ServiceStep(StepKind Kind, string Key, OnError OnError, int Times = 1)
{
    public Sender Sender { get; init; }

    public Lookup Lookup { get; init; }

    public Replay Replay { get; init; }

    public bool MayLose => OnError == OnError.Drop || Replay is not (Replay.Same or Replay.OtherCommand);

    /// <summary>Whether a successful response promises its writes.</summary>
    public bool IsPromised => Kind >= StepKind.Record;

    public bool IsCache => Kind is StepKind.Cache or StepKind.SlidingCache or StepKind.TaggedCache;

    /// <summary>Whether it pushes, publishes or counts, which no cache does to fill itself.</summary>
    public bool IsEvent => Kind >= StepKind.Push;

    public override string ToString() => $"{Times} × {Kind} {Key} ({Sender}, {OnError}, replay: {Replay}, lookup: {Lookup})";
}
