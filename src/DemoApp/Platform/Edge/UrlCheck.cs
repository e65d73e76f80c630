using System.Net;
using System.Net.Sockets;
using DemoApp.Platform.Files;

namespace DemoApp.Platform.Edge;

/// <summary>Finds malformed addresses and taken ports. Kestrel would only find them after the lab has started.</summary>
internal static class UrlCheck
{
    /// <summary>How many ports above a taken one are tried, to suggest a free one.</summary>
    private const int MaxPortsTried = 20;

    /// <param name="willListen">False for demoapp check, which may run beside the demo that holds the port.</param>
    /// <param name="isRoom">Whether <c>--room</c> has replaced localhost by every interface.</param>
    public static IEnumerable<string> FindErrors(IConfiguration configuration, bool willListen = true, bool isRoom = false) =>
        ListenAddresses.Read(configuration).Select(address => FindError(address, configuration, willListen, isRoom)).OfType<string>();

    private static string? FindError(ListenAddress address, IConfiguration configuration, bool willListen, bool isRoom)
    {
        var (setting, url) = (address.Setting, address.Url);
        if (address.Uri is not { } uri)
        {
            return $"{setting} is '{url}'. Use an address such as {ListenAddresses.Default}.";
        }
        if (uri.Port == 0)
        {
            // Kestrel refuses this, because it would need one port that is free on both loopback addresses.
            return uri.Host == "localhost" ? $"{setting} is {url}. For any free port use {uri.Scheme}://127.0.0.1:0." : null;
        }
        if (FindIPAddress(uri) is not { } ip)
        {
            return null;
        }
        var endpoint = new IPEndPoint(ip, uri.Port);
        return TryListen(address, endpoint) switch
        {
            null => null,
            { SocketErrorCode: SocketError.AddressAlreadyInUse } when !willListen => null,
            { SocketErrorCode: SocketError.AddressAlreadyInUse } => DescribeTaken(address, endpoint, configuration, isRoom),
            { SocketErrorCode: SocketError.AccessDenied } =>
                $"{setting} {url} cannot be used: the system reserves port {uri.Port}. Set {setting} to another port.",
            var error => $"{setting} {url} cannot be used ({error.Message}). Set {setting} to an address of this machine.",
        };
    }

    /// <returns>Null if the host is a name other than localhost.</returns>
    private static IPAddress? FindIPAddress(Uri uri)
    {
        if (uri.IsLoopback)
        {
            return IPAddress.Loopback;
        }
        return IPAddress.TryParse(uri.Host, out var ip) ? ip : null;
    }

    private static string DescribeTaken(ListenAddress address, IPEndPoint taken, IConfiguration configuration, bool isRoom)
    {
        if (configuration[LabFolder.Setting] is { Length: > 0 } data && LabFolder.IsInUse(data))
        {
            return $"Port {taken.Port} is taken: DemoApp is already running, with its data in {data}. Stop it with Ctrl-C, or start a "
                + $"second copy with --port 0 --Lab:KubernetesPort=0 --Lab:TestdbPort=0 --{LabFolder.Setting}=ANOTHER-FOLDER.";
        }

        var free = Enumerable.Range(taken.Port + 1, MaxPortsTried)
            .FirstOrDefault(next => next <= IPEndPoint.MaxPort && TryListen(address, new(taken.Address, next)) is null);
        // The flag --port stands for this address, which is also the default.
        if (address.Setting == "Urls" && address.Url == $"http://{(isRoom ? "*" : "localhost")}:{taken.Port}")
        {
            return $"Port {taken.Port} is taken: another program listens on it. Stop that program, or start DemoApp with --port {free}.";
        }

        var port = $":{taken.Port}";
        var canSuggest = free != 0 && address.Setting == "Urls" && address.Url.Contains(port, StringComparison.Ordinal);
        var example = canSuggest ? $", such as --Urls={address.Url.Replace(port, $":{free}", StringComparison.Ordinal)}" : "";
        return $"{address.Setting} {address.Url} is taken: another program listens on port {taken.Port}. "
            + $"Stop it or set {address.Setting}{example}.";
    }

    /// <summary>
    /// Also tries localhost, because Windows lets a wildcard bind beside a program there, which then gets the local requests.
    /// </summary>
    private static SocketException? TryListen(ListenAddress address, IPEndPoint endpoint) => TryBind(endpoint)
        ?? address.Loopbacks.Select(loopback => TryBind(new(loopback, endpoint.Port)))
            .FirstOrDefault(error => error?.SocketErrorCode == SocketError.AddressAlreadyInUse);

    /// <returns>The error, or null if the endpoint is free.</returns>
    private static SocketException? TryBind(IPEndPoint endpoint)
    {
        try
        {
            using var probe = new Socket(endpoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
            // This binds like Kestrel. With ReuseAddress, Windows would report a taken port as "access denied".
            probe.Bind(endpoint);
            return null;
        }
        catch (SocketException e)
        {
            return e;
        }
    }
}
