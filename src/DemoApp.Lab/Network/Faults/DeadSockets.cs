using System.Net.Sockets;

namespace DemoApp.Lab.Network.Faults;

/// <summary>
/// Keeps the sockets of dead connections open, because closing one would tell its client. A filtered socket cannot see its client's
/// FIN either, so sockets are released by age and by count.
/// </summary>
internal sealed class DeadSockets : IDisposable
{
    /// <summary>Twice the time after which Linux gives up retransmitting (tcp_retries2).</summary>
    public static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(30);

    private const int IpProtoTcp = 6;
    private const int TcpRepair = 19;

    private readonly Lock gate = new();
    private readonly Queue<(Socket Socket, long AddedAt)> sockets = new();
    private readonly TimeProvider time;
    private readonly int maxCount;
    private readonly ITimer expiry;

    public DeadSockets(TimeProvider time, int maxCount = 4096)
    {
        (this.time, this.maxCount) = (time, maxCount);
        expiry = time.CreateTimer(_ => Trim(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    /// <summary>Takes ownership of the socket.</summary>
    public void Add(Socket socket)
    {
        // Keepalive probes would show the client that its peer is alive, and would end in a reset.
        IgnoreError(() => socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, false));
        lock (gate)
        {
            sockets.Enqueue((socket, time.GetTimestamp()));
        }
        Trim();
    }

    /// <summary>Resets the connections, as the end of the process would.</summary>
    public void Dispose()
    {
        lock (gate)
        {
            expiry.Dispose();
            while (sockets.TryDequeue(out var dead))
            {
                Splice.Reset(dead.Socket);
            }
        }
    }

    private void Trim()
    {
        lock (gate)
        {
            while (sockets.TryPeek(out var oldest))
            {
                var left = Lifetime - time.GetElapsedTime(oldest.AddedAt);
                if (left > TimeSpan.Zero && sockets.Count <= maxCount)
                {
                    expiry.Change(left, Timeout.InfiniteTimeSpan);
                    return;
                }
                Release(sockets.Dequeue().Socket);
            }
        }
    }

    /// <summary>
    /// Linux closes a socket in repair mode without sending a packet; that mode needs CAP_NET_ADMIN. The client then gets a reset only
    /// when it sends again, as it would from a node that has rebooted.
    /// </summary>
    private static void Release(Socket socket)
    {
        if (OperatingSystem.IsLinux())
        {
            IgnoreError(() => socket.SetRawSocketOption(IpProtoTcp, TcpRepair, BitConverter.GetBytes(1)));
        }
        Splice.Reset(socket);
    }

    private static void IgnoreError(Action setOption)
    {
        try
        {
            setOption();
        }
        catch (SocketException)
        {
            // The option is not permitted, or the client has already reset the connection.
        }
    }
}
