using System.Net;
using System.Net.Sockets;
using DemoApp.Platform.Loopback;

namespace DemoApp.Redis.Connections;

/// <summary>Creates the sockets of the probes that go around StackExchange.Redis.</summary>
internal static class RawSockets
{
    /// <summary>Returns a socket that can connect to the endpoint, which is a Unix socket in the case of a port-forward.</summary>
    public static Socket Create(EndPoint endpoint)
    {
        if (endpoint is UnixDomainSocketEndPoint)
        {
            return new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        }
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        socket.DisableSynRetriesOnLoopback(endpoint);
        return socket;
    }
}
