namespace DemoApp.Lab.Database.Endpoint;

/// <summary>
/// Consumes what a client sends while the endpoint is silent. It parses only the handshake, to learn the client's name and how long it
/// waits, and discards the rest.
/// </summary>
internal sealed class UnansweredRequests(ClientIdentity identity, TimeProvider time)
{
    /// <summary>Parsing stops after this many bytes.</summary>
    private const int MaxHandshakeBytes = 512;

    /// <summary>All connections share this buffer, because its content is never read.</summary>
    private static readonly byte[] DiscardBuffer = GC.AllocateUninitializedArray<byte>(16 * 1024, pinned: true);

    private readonly RequestFrame frame = new();
    private byte[]? handshake = identity.Application.Length > 0 ? null : new byte[MaxHandshakeBytes];
    private int length;
    private long firstRequestAt;
    private bool hasRequest;

    /// <summary>The buffer for the next receive.</summary>
    public Memory<byte> Buffer => handshake is null ? DiscardBuffer : handshake.AsMemory(length);

    /// <summary>The time since the first request; null if the client sent nothing, or only a health check.</summary>
    public TimeSpan? Wait =>
        firstRequestAt != 0 && (hasRequest || identity.Application.Length > 0) ? time.GetElapsedTime(firstRequestAt) : null;

    public void Advance(int read)
    {
        firstRequestAt = firstRequestAt == 0 ? time.GetTimestamp() : firstRequestAt;
        if (handshake is null)
        {
            return;
        }

        length += read;
        if (!ParseHandshake(handshake.AsSpan(0, length)) || length == handshake.Length)
        {
            (handshake, hasRequest) = (null, true);
        }
    }

    /// <returns>False once the handshake is over.</returns>
    private bool ParseHandshake(ReadOnlySpan<byte> data)
    {
        try
        {
            while (frame.TryParse(data))
            {
                var args = frame.Args(data);
                data = data[frame.Length..];
                identity.Observe(args);
                if (args.Length > 0 && !ClientIdentity.IsHandshake(args[0]))
                {
                    return false;
                }

                hasRequest |= args.Length > 0 && !ClientIdentity.IsHealthCheck(args[0]);
            }

            return true;
        }
        catch (RequestException)
        {
            return false;
        }
    }
}
