using System.Net.Sockets;

namespace DemoApp.Lab.Database.Endpoint;

/// <summary>Keeps reading a client's requests while its connection waits for something else.</summary>
internal sealed class ReadAhead(Socket socket, ReceiveBuffer received, long maxRequestBytes, TimeProvider time, CancellationToken ct)
{
    public const int MaxPipelineBytes = 256 << 20;

    /// <summary>This limit applies to a client that is blocked in a pop, or has not authenticated.</summary>
    private const int MaxIdleBytes = 64 * 1024;

    /// <summary>At the limit, a client that does read its replies is only slowed down.</summary>
    private static readonly TimeSpan SendTimeout = TimeSpan.FromSeconds(5);

    private Task? discarding;

    public Func<bool> IsAuthenticated { get; set; } = static () => false;

    /// <summary>Waits for a blocking command. Only a read reveals that the client has left.</summary>
    /// <returns>False if the client left first.</returns>
    public async ValueTask<bool> WhileBlockedAsync(Task blocked)
    {
        if (!await received.ReadAheadAsync(socket, blocked, MaxIdleBytes, ct))
        {
            return false;
        }

        await blocked.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return true;
    }

    /// <summary>Waits until replies are sent. Clients such as redis-py read none before they have sent their whole pipeline.</summary>
    /// <exception cref="RequestException">The pipeline is too long. The replies were sent, and the other requests are dropped.</exception>
    public async Task WhileSendingAsync(Task sending)
    {
        var maxBytes = IsAuthenticated() ? (int)Math.Min(MaxPipelineBytes, maxRequestBytes) : MaxIdleBytes;
        if (discarding is not null || !await received.ReadAheadAsync(socket, sending, maxBytes, ct))
        {
            await sending;
            return;
        }

        try
        {
            await sending.WaitAsync(SendTimeout, time, ct);
        }
        catch (TimeoutException)
        {
            DiscardRest();
            await sending;
            throw new RequestException($"more than {maxBytes} bytes of requests wait behind unread replies. Send shorter pipelines");
        }
    }

    /// <summary>Drops all further requests, because the client can read an error only after it has sent them.</summary>
    public void DiscardRest() => discarding ??= received.DiscardAsync(socket, ct);

    /// <summary>Lets the client of a refused pipeline close first. Otherwise a reset could lose the error.</summary>
    public async Task FinishAsync()
    {
        if (discarding is not null)
        {
            socket.Shutdown(SocketShutdown.Send);
            await discarding;
        }
    }
}
