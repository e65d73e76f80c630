using System.Net;
using System.Net.Sockets;

namespace DemoApp.Platform.Loopback;

/// <summary>
/// Windows answers a refused connection by sending the SYN again, and reports the refusal after about 2 s. That is longer than a probe
/// waits, so a database that is down (500) would look silent (504).
/// </summary>
internal static class LoopbackSockets
{
    /// <summary>SIO_TCP_INITIAL_RTO of mstcpip.h.</summary>
    private const int SioTcpInitialRto = unchecked((int)0x98000011);

    /// <summary>Makes a connection to a closed port of this machine fail at once. Call it before connecting.</summary>
    public static void DisableSynRetriesOnLoopback(this Socket socket, EndPoint target)
    {
        // Across a network a SYN can get lost, so it has to be repeated.
        if (!OperatingSystem.IsWindows() || !IsLoopback(target))
        {
            return;
        }
        try
        {
            // TCP_INITIAL_RTO_PARAMETERS: UNSPECIFIED_RTT (two bytes), NO_SYN_RETRANSMISSIONS, padding.
            socket.IOControl(SioTcpInitialRto, [0xff, 0xff, 0xfe, 0], null);
        }
        catch (SocketException)
        {
            // Old builds of Windows 10 lack the option. The connection still works, and a refusal stays slow.
        }
    }

    private static bool IsLoopback(EndPoint target) => target switch
    {
        IPEndPoint endpoint => IPAddress.IsLoopback(endpoint.Address),
        DnsEndPoint endpoint when IPAddress.TryParse(endpoint.Host, out var literal) => IPAddress.IsLoopback(literal),
        DnsEndPoint endpoint => endpoint.Host.Equals("localhost", StringComparison.OrdinalIgnoreCase),
        _ => false,
    };
}
