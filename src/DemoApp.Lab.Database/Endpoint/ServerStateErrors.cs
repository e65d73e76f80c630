namespace DemoApp.Lab.Database.Endpoint;

/// <summary>Counts the error replies that are caused by the database's state and not by the request.</summary>
internal static class ServerStateErrors
{
    /// <param name="replies">The RESP replies to one or more commands.</param>
    public static long Count(ReadOnlySpan<byte> replies)
    {
        for (var count = 0L; ;)
        {
            count += IsStateError(replies) ? 1 : 0;
            if (replies.IndexOf("\r\n-"u8) is not (>= 0 and var next))
            {
                return count;
            }

            replies = replies[(next + 2)..];
        }
    }

    /// <summary>NOSCRIPT counts too, because a restart loses the loaded scripts.</summary>
    private static bool IsStateError(ReadOnlySpan<byte> reply) => reply is [(byte)'-', ..]
        && (reply.StartsWith("-MISCONF"u8) || reply.StartsWith("-OOM"u8) || reply.StartsWith("-BUSY"u8) || reply.StartsWith("-NOSCRIPT"u8));
}
