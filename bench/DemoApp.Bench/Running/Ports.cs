using System.Net;
using System.Net.Sockets;

namespace DemoApp.Bench.Running;

/// <summary>Hands out ports below the kernel's ephemeral range, so that a port stays free while its server is down.</summary>
internal static class Ports
{
    private const int First = 20_000, Count = 8_000;
    private static int next = Random.Shared.Next(Count);

    /// <summary>Returns a free port. The ports at the given distances from it are free too.</summary>
    public static int Free(params int[] offsets)
    {
        while (true)
        {
            // The step leaves room for the neighbouring ports that a lab takes.
            var port = First + (Interlocked.Add(ref next, 11) % Count);
            if (IsFree(port) && offsets.All(offset => IsFree(port + offset)))
            {
                return port;
            }
        }
    }

    /// <summary>Binds without listening: the port refuses connections, and no other program can take it.</summary>
    public static Socket Reserve()
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        return socket;
    }

    private static bool IsFree(int port)
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            socket.Bind(new IPEndPoint(IPAddress.Loopback, port));
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }
}
