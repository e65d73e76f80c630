using System.Net;
using System.Net.Sockets;
using System.Text.RegularExpressions;
using DemoApp.Common;

namespace DemoApp.Tester.Addresses;

internal enum AddressForm
{
    /// <summary>One or more hosts without a port or an option. Almost any word has this form.</summary>
    BareHost,

    /// <summary>Only <c>host:port</c>, or a list of them.</summary>
    Endpoints,

    /// <summary>Endpoints with options after commas.</summary>
    ConnectionString,

    Url,

    UrlList,

    /// <summary>A URL of Redis that the test has no address for, such as <c>redis+sentinel://</c>.</summary>
    OtherUrl,

    /// <summary>Anything else under a key for the address of Redis, such as <c>tcp://cache:6379</c> or a Unix socket.</summary>
    Unknown,
}

/// <summary>A setting's value that has the form of a server's address. Whether that is Redis may also depend on its name.</summary>
/// <param name="Servers">Those without a port have the client's default. Empty if a URL's host cannot be read.</param>
internal sealed partial record AddressValue(AddressForm Form, IReadOnlyList<DnsEndPoint> Servers)
{
    private const int TlsPort = 6380, SentinelPort = 26379;

    public static readonly IReadOnlyList<int> UsualPorts = [RedisUrl.DefaultPort, TlsPort, SentinelPort];

    public int Database { get; init; }

    /// <summary>Whether the value shows that it means Redis: by its scheme, one of the usual ports, or an option of the library.</summary>
    public bool ShowsRedis { get; init; }

    /// <summary>Whether its first server has a name, and not an IP address.</summary>
    public bool HasHostName => Servers is [var first, ..] && !IPAddress.TryParse(first.Host, out _);

    /// <returns>Null for anything else, such as a time, a path, another URL or a SQL connection string.</returns>
    public static AddressValue? Parse(string text)
    {
        text = text.Trim();
        if (RedisScheme().Match(text) is { Success: true } scheme)
        {
            return scheme.Groups["other"].Success ? new(AddressForm.OtherUrl, []) { ShowsRedis = true } : ParseUrls(text);
        }
        var parts = text.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        string[] endpoints = [.. parts.Where(part => !part.Contains('=', StringComparison.Ordinal))];
        string[] options = [.. parts.Except(endpoints)];
        if (endpoints is [] || !Array.TrueForAll(endpoints, IsEndpoint))
        {
            return null;
        }
        // A SQL connection string begins with an option too, and may have commas in its password.
        if (parts[0] != endpoints[0] && (text.Contains(';', StringComparison.Ordinal) || !Array.TrueForAll(options, IsLibraryOption)))
        {
            return null;
        }
        return ParseConnectionString(endpoints, options);
    }

    private static AddressValue ParseUrls(string text)
    {
        var urls = UrlSeparator().Split(text);
        // RedisUrl refuses a query that DemoApp itself could not honour.
        var parsed = urls.Select(url => RedisUrl.Parse(url, out _) ?? RedisUrl.Parse(Query().Replace(url, ""), out _)).OfType<RedisUrl>();
        var database = ClientOption.Parse(urls[0]).Find(option => option.Name is "db" or "defaultDatabase")?.Value;
        return new(urls.Length > 1 ? AddressForm.UrlList : AddressForm.Url, [.. parsed.Select(url => new DnsEndPoint(url.Host, url.Port))])
        {
            Database = int.TryParse(database, out var number) ? number : parsed.FirstOrDefault()?.Database ?? 0,
            ShowsRedis = true,
        };
    }

    private static AddressValue? ParseConnectionString(string[] endpoints, string[] options)
    {
        string[] known = [.. options.Where(IsLibraryOption)];
        if (ClientOption.Read(string.Join(',', [.. endpoints, .. known]), ignoreUnknown: false) is not { } configuration)
        {
            return null;
        }
        var servers = configuration.EndPoints.Select(ToServer).ToList();
        var ports = servers.Select(server => server.Port).Where(port => port != 0).ToList();
        var form = (options, ports) switch
        {
            ([], []) => AddressForm.BareHost,
            ([], _) => AddressForm.Endpoints,
            _ => AddressForm.ConnectionString,
        };
        // The library's SetDefaultPorts throws if two endpoints become the same.
        var defaultPort = configuration switch
        {
            { ServiceName: not null } => SentinelPort,
            { Ssl: true } => TlsPort,
            _ => RedisUrl.DefaultPort,
        };
        return new(form, [.. servers.Select(server => server.Port == 0 ? new(server.Host, defaultPort) : server)])
        {
            Database = configuration.DefaultDatabase ?? 0,
            ShowsRedis = ports.Exists(UsualPorts.Contains) || Array.Exists(known, option => !CommonOption().IsMatch(option)),
        };
    }

    private static DnsEndPoint ToServer(EndPoint endpoint) =>
        endpoint is IPEndPoint address ? new($"{address.Address}", address.Port) : (DnsEndPoint)endpoint;

    /// <summary>The library takes any text for a host, and a time such as 12:30 for the address 0.0.0.12.</summary>
    private static bool IsEndpoint(string text) => ClientOption.Read(text, ignoreUnknown: false)?.EndPoints.FirstOrDefault() switch
    {
        IPEndPoint { AddressFamily: AddressFamily.InterNetwork } endpoint => text.Split(':')[0] == $"{endpoint.Address}",
        IPEndPoint => true,
        DnsEndPoint { Host: var host } => Uri.CheckHostName(host) == UriHostNameType.Dns && host.Any(char.IsLetter),
        _ => false,
    };

    private static bool IsLibraryOption(string option) => ClientOption.Read($"localhost,{option}", ignoreUnknown: false) is not null;

    [GeneratedRegex(@"\A((redis|valkey)s?(?<other>[+-][a-z+-]+)?|(?<other>sentinel))://", RegexOptions.IgnoreCase)]
    private static partial Regex RedisScheme();

    [GeneratedRegex(@"[,;]\s*(?=[a-z]+://)", RegexOptions.IgnoreCase)]
    private static partial Regex UrlSeparator();

    [GeneratedRegex(@"\?[^?]*\z")]
    private static partial Regex Query();

    /// <summary>These also follow other words, as in the name of an assembly.</summary>
    [GeneratedRegex(@"\A(name|version)\s*=", RegexOptions.IgnoreCase)]
    private static partial Regex CommonOption();
}
