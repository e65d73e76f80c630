using System.Text;

namespace DemoApp.Redis.Probing;

/// <summary>
/// Sends a command over a raw stream. It sends AUTH first, because Redis does not report LOADING to unauthenticated clients.
/// </summary>
internal static class RawCommands
{
    /// <summary>Returns its one-line reply, or whatever arrived instead. The result is empty if the connection was closed.</summary>
    public static async Task<ReadOnlyMemory<byte>> SendAsync(
        Stream stream, string[] command, string? user, string? password, CancellationToken cancellationToken)
    {
        var signsIn = !string.IsNullOrEmpty(password);
        await stream.WriteAsync((byte[])[.. Auth(user, password), .. Command(command)], cancellationToken);
        var buffer = new byte[512];
        var length = 0;
        while (true)
        {
            var read = await stream.ReadAsync(buffer.AsMemory(length), cancellationToken);
            length += read;
            var reply = buffer.AsMemory(0, length);
            var cannotReadMore = read == 0 || length == buffer.Length;
            if (cannotReadMore || !IsStatusOrError(reply.Span))
            {
                return reply;
            }
            var firstLineEnd = reply.Span.IndexOf("\r\n"u8);
            if (firstLineEnd < 0)
            {
                continue;
            }
            // After a rejected AUTH the command runs as the default user, and may succeed.
            if (!signsIn || reply.Span.StartsWith("-WRONGPASS"u8))
            {
                return reply;
            }
            var afterAuth = reply[(firstLineEnd + 2)..];
            if (afterAuth.Span.IndexOf("\r\n"u8) >= 0)
            {
                return afterAuth;
            }
        }
    }

    /// <summary>Encodes AUTH, or nothing if there is no password.</summary>
    public static byte[] Auth(string? user, string? password) => (user, password) switch
    {
        (_, null or "") => [],
        (null or "", _) => Command("AUTH", password),
        _ => Command("AUTH", user, password),
    };

    public static byte[] Command(params ReadOnlySpan<string> words)
    {
        var text = new StringBuilder().Append('*').Append(words.Length).Append("\r\n");
        foreach (var word in words)
        {
            text.Append('$').Append(Encoding.UTF8.GetByteCount(word)).Append("\r\n").Append(word).Append("\r\n");
        }
        return Encoding.UTF8.GetBytes(text.ToString());
    }

    private static bool IsStatusOrError(ReadOnlySpan<byte> reply) => reply[0] is (byte)'+' or (byte)'-';
}
