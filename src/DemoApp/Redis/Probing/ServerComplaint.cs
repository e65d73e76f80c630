using DemoApp.Platform.Errors;

namespace DemoApp.Redis.Probing;

/// <summary>
/// Describes a database that replies but cannot serve: its error is about its own state, and not about the command. Another database may
/// serve the same request now, and this database may serve it later.
/// </summary>
internal static class ServerComplaint
{
    private const string UsePrimary = "Use the address of the primary.";
    private const string Wait = "Wait until that is over.";
    private const string NoSuchNumber = "has no database with that number";
    private const string OnlyDatabaseZero = "Redis Cluster and Redis Enterprise have only the number 0";
    private const string LeaveNumberOut = $"Leave the database's number out of the address. {OnlyDatabaseZero}.";
    private const string NeedPrimaries = "Every slot needs a running primary. redis-cli --cluster check shows which have none.";
    private const string ReachNodes = "DemoApp must be able to reach every node of the Redis cluster at the address that it announces. "
        + "A port-forward reaches only one node. If Clusters:n:TestdbNodes is set, it must include all of them.";

    private static readonly (string Prefix, TestdbStatus Status, string Detail, string? Remedy)[] Known =
    [
        ("LOADING", TestdbStatus.Silent, "is loading its data (LOADING)", Wait),
        ("MASTERDOWN", TestdbStatus.Silent, "is a replica that has lost its master (MASTERDOWN)", UsePrimary),
        ("CLUSTERDOWN", TestdbStatus.Silent, "belongs to a Redis cluster that is down (CLUSTERDOWN)", NeedPrimaries),
        ("TRYAGAIN", TestdbStatus.Silent, "is moving its keys (TRYAGAIN)", Wait),
        ("BUSY ", TestdbStatus.Silent, "is busy with a script (BUSY)", "Wait for the script, or end it with SCRIPT KILL."),
        ("READONLY", TestdbStatus.Refused, "rejects writes: it is a read-only replica (READONLY)", UsePrimary),
        ("OOM", TestdbStatus.Refused, "rejects writes: its memory is full (OOM)", "Delete keys, or raise its memory limit."),
        ("MISCONF", TestdbStatus.Refused, "rejects writes: it cannot save to its disk (MISCONF)",
            "Its log says what is wrong with the disk."),
        ("NOREPLICAS", TestdbStatus.Refused, "rejects writes: it has too few replicas (NOREPLICAS)",
            "Start its replicas, or lower min-replicas-to-write."),
        ("NOAUTH", TestdbStatus.Refused, "requires a password (NOAUTH)", null),
        ("WRONGPASS", TestdbStatus.Refused, "rejects the password (WRONGPASS)", null),
        ("NOPERM", TestdbStatus.Refused, "does not allow this user to do that (NOPERM)",
            "Add these rules to the user's ACL: ~shop:* +@read +@write +@connection +info"),
        ("DENIED", TestdbStatus.Refused, "is in protected mode, and accepts only clients on its own machine (DENIED)",
            "Give it a password with requirepass, and add that to the address. In a trusted network, set protected-mode to no instead."),
        ("MOVED", TestdbStatus.Refused, "redirects to another address (MOVED)", ReachNodes),
        ("ASK ", TestdbStatus.Refused, "redirects to another address (ASK)", ReachNodes),
        ("ERR max number of clients", TestdbStatus.Refused, "accepts no more connections (max number of clients)",
            "Close other clients, or raise maxclients."),
        ("ERR DB index", TestdbStatus.Refused, NoSuchNumber, LeaveNumberOut),
        ("ERR SELECT is not allowed", TestdbStatus.Refused, NoSuchNumber, LeaveNumberOut),
        // The shop's commands never vary, so these two errors are about the server.
        ("ERR syntax error", TestdbStatus.Refused, "does not understand the shop's commands",
            "The shop needs Redis 6.2 or later, for ZADD GT."),
        ("ERR unknown command", TestdbStatus.Refused, "lacks the commands for data, as a Sentinel does",
            "Use the address of the primary, or add ,serviceName=NAME to follow its failovers. SENTINEL MASTERS shows both."),
    ];

    public static PingResult HeldWrites { get; } = Answers(
        TestdbStatus.Silent, "holds back writes", "Wait for its failover to end, or end a CLIENT PAUSE with CLIENT UNPAUSE.");

    public static PingResult MissingShard { get; } = Answers(TestdbStatus.Silent, "one of its shards does not", NeedPrimaries);

    public static PingResult Redirect { get; } = Of("MOVED")!.Value;

    public static PingResult UnreachableNode { get; } = Redirect with
    {
        Detail = "answers, but redirects to an address that is not reachable (MOVED)",
    };

    public static PingResult MissingDatabase { get; } = Of("ERR DB index")!.Value;

    public static PingResult Sentinel { get; } = Of("ERR unknown command")!.Value;

    public static PingResult UnusablePrimary { get; } = Sentinel with
    {
        Detail = "answers as a Sentinel, but names no primary that DemoApp can use",
        Remedy = "Check the name and state of the primary with SENTINEL MASTERS. "
            + "If it has a password, set Clusters:n:TestdbNodes to its network.",
    };

    public static PingResult SpeaksHttp { get; } = new(TestdbStatus.Refused, null, "answers in HTTP, as a web server or a router does")
    {
        Talks = true,
        Remedy = "Use the database's own address and port. An ingress or an OpenShift Route carries Redis only with TLS passthrough.",
    };

    public static PingResult RuledOutNode(string rule) =>
        Redirect with { Detail = $"answers, but redirects to a node that {rule} rules out (MOVED)" };

    public static PingResult ForeignKey(string key) => Answers(
        TestdbStatus.Refused, $"its key {key} has data that DemoApp has not written",
        "DemoApp writes nothing to this database, because it would trim that key and let it expire. "
            + "Delete the key if nobody needs it, or give DemoApp another database, as /1 at the end of a URL does. "
            + $"{OnlyDatabaseZero}, so there it needs another address.");

    public static PingResult UnreadableKeys(Exception error) =>
        new(TestdbStatus.Refused, null, ErrorText.Append("answers, but does not show what the shop's keys hold", error))
        {
            Talks = true,
            Remedy = "DemoApp writes nothing before it has read them. Use a database that answers ZRANGE.",
        };

    /// <summary>Describes a database that replies, and what it does instead of serving.</summary>
    public static PingResult Answers(TestdbStatus status, string but, string? remedy = null) =>
        new(status, null, $"answers, but {but}") { Talks = true, Remedy = remedy };

    /// <summary>Recognizes an error reply by its prefix.</summary>
    /// <param name="message">The error reply, without its leading minus.</param>
    /// <returns>Null if the error is about the command, which means a bug in DemoApp.</returns>
    public static PingResult? Of(string message)
    {
        foreach (var (prefix, status, detail, remedy) in Known)
        {
            if (message.StartsWith(prefix, StringComparison.Ordinal))
            {
                return Answers(status, detail, remedy) with
                {
                    RejectsCredentials = prefix is "NOAUTH" or "WRONGPASS",
                    IsOutOfMemory = prefix == "OOM",
                    NeedsNewConnection = prefix is "READONLY" or "MASTERDOWN",
                };
            }
        }
        return null;
    }

    /// <summary>Recognizes READONLY in an exception of StackExchange.Redis, which sends no write to a replica.</summary>
    public static PingResult? OfLibrary(string message)
    {
        var isReplica = message.Contains("not eligible for replica", StringComparison.Ordinal)
            || message.Contains("cannot be issued to a replica", StringComparison.Ordinal);
        return isReplica ? Of("READONLY") : null;
    }
}
