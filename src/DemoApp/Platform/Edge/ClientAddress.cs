using System.Net;
using System.Net.Sockets;

namespace DemoApp.Platform.Edge;

/// <summary>Who a request is counted for.</summary>
internal static class ClientAddress
{
    private const int PrefixBytes = 8;
    private const int AddressBytes = 16;

    private static readonly string[] ProxyHeaders =
        ["Forwarded", "Via", "X-Forwarded-For", "X-Forwarded-Host", "X-Original-For", "X-Real-IP"];

    /// <summary>
    /// Null for this machine: whoever is here can do worse than ask, and a proxy on it that nobody told of would be one client for all.
    /// </summary>
    public static IPAddress? Counted(HttpContext http) =>
        http.Connection.RemoteIpAddress is { } address && !IPAddress.IsLoopback(address) ? Client(address) : null;

    /// <summary>
    /// Returns whether the client is on this machine. A proxy or tunnel here also connects from loopback, but its clients are elsewhere.
    /// An unconfigured nginx adds no header, but speaks HTTP/1.0 and passes the page's origin on.
    /// </summary>
    public static bool IsDirectFromLoopback(HttpContext http)
    {
        var request = http.Request;
        if (Counted(http) is not null || !Uri.TryCreate($"http://{request.Host}", UriKind.Absolute, out var host) || !host.IsLoopback)
        {
            return false;
        }
        if (ProxyHeaders.Any(request.Headers.ContainsKey) || HttpProtocol.IsHttp10(request.Protocol))
        {
            return false;
        }
        return request.Headers.Origin.Count == 0 || request.Headers.Origin == $"{request.Scheme}://{request.Host}";
    }

    /// <summary>Of IPv6 the network of 64 bits: its owner has every address in it.</summary>
    public static IPAddress Client(IPAddress? address)
    {
        if (address is null)
        {
            return IPAddress.None;
        }
        if (address.IsIPv4MappedToIPv6)
        {
            return address.MapToIPv4();
        }
        if (address.AddressFamily != AddressFamily.InterNetworkV6)
        {
            return address;
        }
        Span<byte> bytes = stackalloc byte[AddressBytes];
        address.TryWriteBytes(bytes, out _);
        bytes[PrefixBytes..].Clear();
        return new IPAddress(bytes);
    }
}
