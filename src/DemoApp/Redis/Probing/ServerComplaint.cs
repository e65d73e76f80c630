namespace DemoApp.Redis.Probing;

/// <summary>
/// A database that talks and cannot serve: an error reply that speaks of the database's own state, not of the command. Another database
/// may serve the same request; the same one may later.
/// </summary>
internal static class ServerComplaint
{
    /// <summary>Redis sends this error in place of a first reply, and closes the connection.</summary>
    public const string TooManyClients = "ERR max number of clients";

    private static readonly (string Prefix, TestdbStatus Status, string Detail)[] Known =
    [
        ("LOADING", TestdbStatus.Silent, "is loading its data (LOADING)"),
        ("MASTERDOWN", TestdbStatus.Silent, "is a replica that has lost its master (MASTERDOWN)"),
        ("CLUSTERDOWN", TestdbStatus.Silent, "belongs to a Redis cluster that is down (CLUSTERDOWN)"),
        ("TRYAGAIN", TestdbStatus.Silent, "is moving its keys (TRYAGAIN)"),
        ("BUSY ", TestdbStatus.Silent, "is busy with a script (BUSY)"),
        ("READONLY", TestdbStatus.Refused, "rejects writes: it is a read-only replica (READONLY)"),
        ("OOM", TestdbStatus.Refused, "rejects writes: its memory is full (OOM)"),
        ("MISCONF", TestdbStatus.Refused, "rejects writes: it cannot save to its disk (MISCONF)"),
        ("NOREPLICAS", TestdbStatus.Refused, "rejects writes: it has too few replicas (NOREPLICAS)"),
        ("NOAUTH", TestdbStatus.Refused, "requires a password (NOAUTH)"),
        ("WRONGPASS", TestdbStatus.Refused, "rejects the password (WRONGPASS)"),
        ("NOPERM", TestdbStatus.Refused, "does not allow this user to do that (NOPERM)"),
        ("MOVED", TestdbStatus.Refused, "redirects to another address (MOVED)"),
        ("ASK ", TestdbStatus.Refused, "redirects to another address (ASK)"),
        (TooManyClients, TestdbStatus.Refused, "accepts no more connections (max number of clients)"),
    ];

    /// <param name="message">The error reply, without its leading minus.</param>
    /// <returns>Null: the error is the command's, a mistake of ours.</returns>
    public static PingResult? Of(string message)
    {
        foreach (var (prefix, status, detail) in Known)
        {
            if (message.StartsWith(prefix, StringComparison.Ordinal))
            {
                return new(status, null, $"answers, but {detail}")
                {
                    Talks = true,
                    IsOutOfMemory = prefix == "OOM",
                    NeedsNewConnection = prefix is "READONLY" or "MASTERDOWN",
                };
            }
        }
        return null;
    }

    /// <summary>The same, of what the library makes of it: it keeps writes from a replica, and follows a MOVED by itself.</summary>
    public static PingResult? OfLibrary(string message)
    {
        if (message.Contains("not eligible for replica", StringComparison.Ordinal))
        {
            return Of("READONLY");
        }
        return message.Contains("serving hashslot", StringComparison.Ordinal)
            ? new(TestdbStatus.Refused, null, "answers, but redirects to an address that is not reachable (MOVED)") { Talks = true }
            : null;
    }
}
