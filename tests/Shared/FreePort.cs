using System.Net;
using System.Net.Sockets;
using Xunit;

namespace DemoApp.Testing;

/// <summary>Finds loopback ports for servers that must know their port before they start.</summary>
internal static class FreePort
{
    // The system gives higher ports to outgoing connections and to listeners on port 0, and a lab takes its free ones from 20,000 up.
    private const int First = 15_000, Count = 5_000;

    // Test projects that run side by side start at different ports.
    private static int counter = Random.Shared.Next(Count);

    /// <summary>Returns a port that is free now, and that no other test of this process has got.</summary>
    public static int Next() => Enumerable.Range(0, Count).Select(_ => First + (Interlocked.Increment(ref counter) % Count)).First(IsFree);

    public static bool IsFree(int port)
    {
        // The socket is only bound: a child process that starts at this moment would keep a listener open for a while.
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        return Record.Exception(() => socket.Bind(new IPEndPoint(IPAddress.Loopback, port))) is null;
    }
}
