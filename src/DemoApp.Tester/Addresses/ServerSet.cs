using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace DemoApp.Tester.Addresses;

/// <summary>Tells whether a connection leads to one of these servers. It resolves a name only for a connection to that port.</summary>
internal sealed class ServerSet(IReadOnlyCollection<DnsEndPoint> servers)
{
    /// <summary>It keeps every address that a name has had, because a connection outlives its DNS record.</summary>
    private readonly ConcurrentDictionary<IPEndPoint, bool> resolved = new();

    public bool Contains(IPEndPoint remote)
    {
        if (!resolved.ContainsKey(remote))
        {
            foreach (var address in servers.Where(server => server.Port == remote.Port).SelectMany(server => Resolve(server.Host)))
            {
                resolved[new(address, remote.Port)] = true;
            }
        }
        return resolved.ContainsKey(remote);
    }

    private static IPAddress[] Resolve(string host)
    {
        try
        {
            return IPAddress.TryParse(host, out var address) ? [address] : Dns.GetHostAddresses(host);
        }
        catch (Exception e) when (e is SocketException or ArgumentException)
        {
            return [];
        }
    }
}
