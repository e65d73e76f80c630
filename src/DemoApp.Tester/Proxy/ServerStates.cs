using System.Text;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Proxy;

/// <summary>The replies of a Redis that is loading its data, has become a replica, or is out of memory.</summary>
internal static class ServerStates
{
    public const string Loading = "LOADING Redis is loading the dataset in memory";
    public const string ReadOnly = "READONLY You can't write against a read only replica.";
    public const string OutOfMemory = "OOM command not allowed when used memory > 'maxmemory'.";
    public const string Unblocked = "UNBLOCKED force unblock from blocking operation, instance state changed (master -> replica?)";

    /// <summary>
    /// The server gets this unknown command in place of a refused one. Its error keeps the replies in order, and aborts a transaction as
    /// the real error would.
    /// </summary>
    public static readonly byte[] Placeholder = RespValue.EncodeCommand("DEMOAPP.REFUSED");

    /// <summary>These are the commands with the flag <c>loading</c> in Redis 7.</summary>
    public static bool WorksWhileLoading(RedisCommand command) =>
        command.IsSubscribe || command.Name is "PUBLISH" or "SPUBLISH" or "WATCH"
        || (command.IsHousekeeping && command.Name is not ("PING" or "DBSIZE" or "SCRIPT"));

    /// <summary>Clients read the server's state from HELLO, INFO and ROLE, so these must agree with the errors.</summary>
    /// <returns>The reply to send; null if it is unchanged.</returns>
    public static byte[]? Rewrite(
        RedisCommand command, RespValue reply, byte[] frame, bool isLoading, bool isReplica) => command.Name switch
        {
            // In a transaction the reply is QUEUED.
            _ when reply is { Type: '+' } or { Error: not null } => null,
            "INFO" when isLoading => Replace(reply, "\nloading:0", "\nloading:1"),
            "INFO" when isReplica => Replace(reply, "\nrole:master", "\nrole:slave"),
            "HELLO" when isReplica =>
                Encoding.UTF8.GetBytes(Encoding.UTF8.GetString(frame)
                    .Replace("$6\r\nmaster", "$7\r\nreplica", StringComparison.Ordinal)),
            "ROLE" when isReplica => "*5\r\n$5\r\nslave\r\n$9\r\n127.0.0.1\r\n:0\r\n$9\r\nconnected\r\n:0\r\n"u8.ToArray(),
            _ => null,
        };

    private static byte[] Replace(RespValue info, string field, string with) =>
        RespValue.EncodeString(info.Type, Encoding.UTF8.GetBytes(info.Text.Replace(field, with, StringComparison.Ordinal)));
}
