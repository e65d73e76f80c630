using System.Collections.Immutable;
using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;

namespace DemoApp.Features.Stage;

/// <summary>Reads this machine's network configuration from the operating system.</summary>
internal static class HostNetwork
{
    private static string HostsFile => OperatingSystem.IsWindows()
        ? Path.Combine(Environment.SystemDirectory, "drivers", "etc", "hosts") : "/etc/hosts";

    /// <summary>Reveals the machine's addresses only to callers on loopback.</summary>
    public static HostAddresses Machine(HttpContext http, IServer server) =>
        Machine(server, http.Connection.RemoteIpAddress is { } caller && IPAddress.IsLoopback(caller));

    /// <summary>
    /// Returns the address to print for phones, or null if the program listens on loopback only or the address is unknown.
    /// </summary>
    /// <param name="isAsked">Whether LAN access was requested. If so, a missing address yields a hint instead of null.</param>
    public static string? RoomAddressOf(IServer server, StageOptions options, bool isAsked) =>
        ListenUrls(server).All(listener => listener.IsLoopback) ? null
        : options.Address ?? Machine(server, isTold: true).AddressFor("/")
            ?? (isAsked ? "none yet: connect this machine to the room's network, then reload the stage" : null);

    /// <summary>Reads the hosts file, whose names may resolve on this machine only.</summary>
    public static IReadOnlyList<string> Hosts()
    {
        try
        {
            return File.ReadAllLines(HostsFile);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }

    private static HostAddresses Machine(IServer server, bool isTold) => new(ListenUrls(server), Addresses(), isTold);

    private static ImmutableArray<Uri> ListenUrls(IServer server) =>
    [
        .. (server.Features.Get<IServerAddressesFeature>()?.Addresses ?? [])
            .Select(address => Uri.TryCreate(address, UriKind.Absolute, out var uri) ? uri : null).OfType<Uri>(),
    ];

    /// <summary>
    /// Returns the IPv4 addresses of interfaces with a gateway. A container gets none, because phones cannot reach its address.
    /// </summary>
    private static ImmutableArray<IPAddress> Addresses()
    {
        if (Environment.GetEnvironmentVariable("DOTNET_RUNNING_IN_CONTAINER") is not null)
        {
            return [];
        }
        try
        {
            return [.. NetworkInterface.GetAllNetworkInterfaces()
                .Where(network => network.OperationalStatus == OperationalStatus.Up)
                .OrderBy(network => IsLan(network) ? 0 : 1)
                .Select(network => network.GetIPProperties())
                .Where(network => network.GatewayAddresses.Count > 0)
                .SelectMany(network => network.UnicastAddresses)
                .Select(own => own.Address)
                .Where(address => address.AddressFamily == AddressFamily.InterNetwork && !IPAddress.IsLoopback(address))];
        }
        catch (NetworkInformationException)
        {
            return [];
        }
    }

    /// <summary>Interfaces of other types are usually tunnels to remote networks.</summary>
    private static bool IsLan(NetworkInterface network) =>
        network.NetworkInterfaceType is NetworkInterfaceType.Wireless80211 or NetworkInterfaceType.Ethernet or NetworkInterfaceType.GigabitEthernet;
}
