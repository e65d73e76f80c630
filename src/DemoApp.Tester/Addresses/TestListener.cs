using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;

namespace DemoApp.Tester.Addresses;

/// <summary>Decides whether an address leads to the test's Redis, be it a setting's or a connection's. It resolves no name.</summary>
/// <param name="Listen">The value of <c>--listen</c>.</param>
internal sealed record TestListener(IPAddress Listen, IReadOnlyCollection<int> Ports)
{
    public const string Localhost = "localhost";

    /// <summary>A container has these names for its machine.</summary>
    private static readonly string[] ContainerHosts = ["host.docker.internal", "host.containers.internal"];

    /// <summary>Whether a proxy with this <c>--listen</c> is at <c>localhost</c>. It then also listens on ::1.</summary>
    public static bool IncludesLocalhost(IPAddress listen) => listen.Equals(IPAddress.Loopback) || listen.Equals(IPAddress.Any);

    public bool IsAt(string host, int port) => Ports.Contains(port) && HasHost(host);

    public bool HasHost(string host)
    {
        if (IPAddress.TryParse(host, out var address))
        {
            return HasAddress(address);
        }
        if (host.Equals(Localhost, StringComparison.OrdinalIgnoreCase))
        {
            return IncludesLocalhost(Listen);
        }
        return ContainerHosts.Contains(host, StringComparer.OrdinalIgnoreCase)
            || (Listen.Equals(IPAddress.Any) && host.Equals(Dns.GetHostName(), StringComparison.OrdinalIgnoreCase));
    }

    private static bool IsOfThisMachine(IPAddress address) => IPAddress.IsLoopback(address) || NetworkInterface.GetAllNetworkInterfaces()
        .SelectMany(adapter => adapter.GetIPProperties().UnicastAddresses).Any(own => own.Address.Equals(address));

    private bool HasAddress(IPAddress address)
    {
        if (address.AddressFamily == AddressFamily.InterNetworkV6)
        {
            return address.Equals(IPAddress.IPv6Loopback) && IncludesLocalhost(Listen);
        }
        return address.Equals(Listen) || (Listen.Equals(IPAddress.Any) && IsOfThisMachine(address));
    }
}
