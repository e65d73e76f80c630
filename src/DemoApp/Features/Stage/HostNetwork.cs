using System.Collections.Immutable;
using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;

namespace DemoApp.Features.Stage;

/// <summary>What the operating system says of this machine and its network.</summary>
internal static class HostNetwork
{
    private static string HostsFile => OperatingSystem.IsWindows()
        ? Path.Combine(Environment.SystemDirectory, "drivers", "etc", "hosts") : "/etc/hosts";

    /// <summary>Its address is told to none but those who sit at it.</summary>
    public static HostAddresses Machine(HttpContext http, IServer server) =>
        Machine(server, http.Connection.RemoteIpAddress is { } caller && IPAddress.IsLoopback(caller));

    /// <summary>What to print for phones. Null: the program listens for this machine alone, or where it is reached is not known here.</summary>
    /// <param name="isAsked">The program was to be opened to the room, so the lack of an address is worth a line.</param>
    public static string? RoomAddressOf(IServer server, StageOptions options, bool isAsked) =>
        Doors(server).All(door => door.IsLoopback) ? null
        : options.Address ?? Machine(server, isTold: true).AddressFor("/")
            ?? (isAsked ? "none yet: connect this machine to the room's network, then reload the stage" : null);

    /// <summary>The hosts file's lines: a name in it may be known to this machine alone.</summary>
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

    private static HostAddresses Machine(IServer server, bool isTold) => new(Doors(server), Addresses(), isTold);

    private static ImmutableArray<Uri> Doors(IServer server) =>
    [
        .. (server.Features.Get<IServerAddressesFeature>()?.Addresses ?? [])
            .Select(address => Uri.TryCreate(address, UriKind.Absolute, out var uri) ? uri : null).OfType<Uri>(),
    ];

    /// <summary>IPv4, in a network that leads further. None in a container: its address is nobody else's.</summary>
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
                .OrderBy(network => IsOfTheRoom(network) ? 0 : 1)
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

    /// <summary>Others are tunnels to networks elsewhere.</summary>
    private static bool IsOfTheRoom(NetworkInterface network) =>
        network.NetworkInterfaceType is NetworkInterfaceType.Wireless80211 or NetworkInterfaceType.Ethernet or NetworkInterfaceType.GigabitEthernet;
}
