using System.Net;
using System.Net.Sockets;
using DemoApp.Platform.Files;
using Microsoft.Extensions.Options;

namespace DemoApp.Platform.Edge;

/// <summary>Finds a taken port before anything is started, so that one line says it and no half-started lab must end.</summary>
internal static class UrlCheck
{
    /// <summary>How many ports after a taken one are tried, to name a free one.</summary>
    private const int Near = 20;

    /// <summary>Where nothing says where to listen, it is at this machine's own address.</summary>
    /// <exception cref="OptionsValidationException">An address is malformed or its port is taken.</exception>
    public static void CheckUrls(this IConfiguration configuration)
    {
        if (ListenAddresses.Read(configuration).Count == 0)
        {
            configuration["Urls"] = ListenAddresses.Default;
        }
        var mistakes = ListenAddresses.Read(configuration).Select(address => Mistake(address, configuration)).OfType<string>().ToList();
        if (mistakes.Count > 0)
        {
            throw new OptionsValidationException("Urls", typeof(string), mistakes);
        }
    }

    private static string? Mistake(ListenAddress one, IConfiguration configuration)
    {
        var (setting, url) = (one.Setting, one.Url);
        var any = url.Contains("//*", StringComparison.Ordinal) || url.Contains("//+", StringComparison.Ordinal);
        if (!Uri.TryCreate(url.Replace("//*", "//0.0.0.0", StringComparison.Ordinal).Replace("//+", "//0.0.0.0", StringComparison.Ordinal),
            UriKind.Absolute, out var uri)
            || uri.Scheme is not ("http" or "https"))
        {
            return $"{setting} is '{url}'. Use an address such as {ListenAddresses.Default}.";
        }
        if (uri.Port == 0)
        {
            // Kestrel would have to find one port that is free at both addresses of localhost.
            return uri.Host == "localhost" ? $"{setting} is {url}. For any free port use {uri.Scheme}://127.0.0.1:0." : null;
        }
        var address =
            any ? IPAddress.Any : uri.IsLoopback ? IPAddress.Loopback : IPAddress.TryParse(uri.Host, out var given) ? given : null;
        if (address is null)
        {
            return null;
        }
        var at = new IPEndPoint(address, uri.Port);
        return Bind(at) switch
        {
            null => null,
            { SocketErrorCode: SocketError.AddressAlreadyInUse } => $"{setting} {url} is taken: {Taken(one, at, configuration)}",
            var why => $"{setting} {url} cannot be used ({why.Message}). Set {setting} to an address of this machine.",
        };
    }

    /// <summary>By whom, and what to do about it.</summary>
    private static string Taken(ListenAddress one, IPEndPoint at, IConfiguration configuration) =>
        configuration[LabFolder.Setting] is { Length: > 0 } data && LabFolder.IsInUse(data)
            ? $"DemoApp already runs, with its data in {data}. Stop it with Ctrl-C, or start this one beside it with "
                + $"--Urls=http://127.0.0.1:0 --Lab:KubernetesPort=0 --Lab:TestdbPort=0 --{LabFolder.Setting}=ANOTHER-FOLDER."
            : $"another program listens on port {at.Port}. Stop it or set {one.Setting}{Example(one, at)}.";

    /// <summary>With the next port that is free, as one would type it.</summary>
    private static string Example(ListenAddress one, IPEndPoint at)
    {
        var port = $":{at.Port}";
        var free = Enumerable.Range(at.Port + 1, Near).FirstOrDefault(next => next <= IPEndPoint.MaxPort && Bind(new(at.Address, next)) is null);
        return free == 0 || one.Setting != "Urls" || !one.Url.Contains(port, StringComparison.Ordinal)
            ? "" : $", such as --Urls={one.Url.Replace(port, $":{free}", StringComparison.Ordinal)}";
    }

    /// <returns>Null: it is free.</returns>
    private static SocketException? Bind(IPEndPoint at)
    {
        try
        {
            using var probe = new Socket(at.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
            // As Kestrel does it: a port whose connections are still closing is free.
            probe.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.ReuseAddress, true);
            probe.Bind(at);
            return null;
        }
        catch (SocketException e)
        {
            return e;
        }
    }
}
