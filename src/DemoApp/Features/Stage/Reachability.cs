using System.Net;

namespace DemoApp.Features.Stage;

/// <summary>Tells addresses that no phone can open, because they mean the machine they are typed on or are known to it alone.</summary>
internal static class Reachability
{
    private const string Localhost = "localhost";

    public static bool IsOpen(string address) => Uri.TryCreate(address, UriKind.Absolute, out var uri) && IsOpen(uri);

    /// <summary>Whether a name is in a hosts file, given by its lines: then no other machine has to know it.</summary>
    public static bool IsIn(IEnumerable<string> hosts, string address) =>
        Uri.TryCreate(address, UriKind.Absolute, out var uri) && hosts.Any(line =>
            line.Split('#')[0].Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries).Skip(1)
                .Contains(uri.Host, StringComparer.OrdinalIgnoreCase));

    private static bool IsOpen(Uri uri)
    {
        if (IPAddress.TryParse(uri.DnsSafeHost, out var ip))
        {
            ip = ip.IsIPv4MappedToIPv6 ? ip.MapToIPv4() : ip;
            return !IPAddress.IsLoopback(ip) && !ip.Equals(IPAddress.Any) && !ip.Equals(IPAddress.IPv6Any) && !ip.IsIPv6LinkLocal;
        }
        // A name without a dot is looked up in the network of who asks, and a phone has no such name there.
        var name = uri.Host.TrimEnd('.');
        return name.Contains('.', StringComparison.Ordinal) && !name.EndsWith($".{Localhost}", StringComparison.OrdinalIgnoreCase);
    }
}
