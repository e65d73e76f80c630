using System.Net;

namespace DemoApp.Features.Stage;

/// <summary>Detects addresses that phones cannot open, such as loopback addresses and names that only this machine resolves.</summary>
internal static class Reachability
{
    private const string Localhost = "localhost";

    public static bool IsOpen(string address) => Uri.TryCreate(address, UriKind.Absolute, out var uri) && IsOpen(uri);

    /// <summary>Returns whether the hosts file defines the address's name, in which case other machines may not resolve it.</summary>
    public static bool IsIn(IEnumerable<string> hosts, string address) =>
        Uri.TryCreate(address, UriKind.Absolute, out var uri) && hosts.Any(line =>
            line.Split('#')[0].Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries).Skip(1)
                .Contains(uri.Host, StringComparer.OrdinalIgnoreCase));

    private static bool IsOpen(Uri uri)
    {
        if (IPAddress.TryParse(uri.DnsSafeHost, out var ip))
        {
            ip = ip.IsIPv4MappedToIPv6 ? ip.MapToIPv4() : ip;
            var isWildcard = ip.Equals(IPAddress.Any) || ip.Equals(IPAddress.IPv6Any);
            var isLocal = IPAddress.IsLoopback(ip) || ip.IsIPv6LinkLocal;
            return !isWildcard && !isLocal;
        }
        // A name without a dot depends on the client's search domain, so a phone is unlikely to resolve it.
        var name = uri.Host.TrimEnd('.');
        return name.Contains('.', StringComparison.Ordinal) && !name.EndsWith($".{Localhost}", StringComparison.OrdinalIgnoreCase);
    }
}
