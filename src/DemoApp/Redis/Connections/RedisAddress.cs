using System.Globalization;
using System.Net;
using System.Text.RegularExpressions;
using DemoApp.Common;
using StackExchange.Redis;

namespace DemoApp.Redis.Connections;

/// <summary>
/// A database's address: a connection string of StackExchange.Redis, or a <see cref="RedisUrl"/>. Either may contain a
/// password, so only <see cref="Endpoint"/> may be shown or logged.
/// </summary>
internal sealed partial class RedisAddress
{
    private readonly string options;
    private readonly string? user;
    private readonly string? password;
    private readonly bool isUrl;

    public RedisAddress(string text)
    {
        options = text;
        isUrl = RedisUrl.HasScheme(text);
        if (!isUrl)
        {
            var first = text.Split(',')[0].Trim();
            Endpoint = HostAndPort().IsMatch(first) ? first : null;
        }
        else if (RedisUrl.Parse(text, out var refusal) is { } url)
        {
            (Endpoint, user, password) = (url.Endpoint, url.User, url.Password);
            options = $"{url.Endpoint}{(url.UsesTls ? ",ssl=true" : "")}{url.SessionOptions}{url.ClientOptions}";
        }
        else
        {
            Refusal = refusal;
        }
    }

    /// <summary>Names the part of a URL that cannot be honoured, and follows the name of its setting. Null if there is none.</summary>
    public string? Refusal { get; }

    /// <summary>The host, with its port if the address has one. Null if the address is malformed.</summary>
    public string? Endpoint { get; }

    /// <summary>A URL without a port means the usual one. A connection string leaves the port open, which is 0.</summary>
    private int ImpliedPort => isUrl ? RedisUrl.DefaultPort : 0;

    /// <param name="port">Applies if the address has no port.</param>
    /// <exception cref="ArgumentException">The address is malformed or has an unknown option.</exception>
    public ConfigurationOptions ToOptions(int? port = null)
    {
        // Revocation checks are off by default, as in other Redis clients, because an unreachable revocation list would block every
        // connection. An option in the address overrides this.
        var settings = ConfigurationOptions.Parse($"checkCertificateRevocation=false,{options}");
        if (Endpoint is null || settings.EndPoints is not [var endpoint])
        {
            throw new ArgumentException("The address must name exactly one host.");
        }
        settings.User ??= user;
        settings.Password ??= password;
        settings.EndPoints[0] = (endpoint, port ?? ImpliedPort) switch
        {
            (DnsEndPoint { Port: 0 } name, > 0 and var fallback) => new DnsEndPoint(name.Host, fallback),
            (IPEndPoint { Port: 0 } ip, > 0 and var fallback) => new IPEndPoint(ip.Address, fallback),
            _ => endpoint,
        };
        return settings;
    }

    /// <summary>Returns the host and port to connect to, or null if the address is malformed or leaves the port open.</summary>
    public (string Host, int Port)? FindHostAndPort()
    {
        var match = HostAndPort().Match(Endpoint ?? "");
        if (!match.Success)
        {
            return null;
        }

        var portText = match.Groups["port"];
        var port = portText.Success ? int.Parse(portText.Value, CultureInfo.InvariantCulture) : ImpliedPort;
        if (port is <= 0 or > IPEndPoint.MaxPort)
        {
            return null;
        }
        return (match.Groups["host"].Value.Trim('[', ']'), port);
    }

    /// <exception cref="ArgumentException">The address is malformed or has an unknown option.</exception>
    public bool UsesTls() => ToOptions().Ssl;

    public override string ToString() => Endpoint ?? "";

    [GeneratedRegex(@"^(?<host>\[[\w:.%]+\]|[\w.-]+|[0-9a-fA-F]*:[0-9a-fA-F:.]*:[0-9a-fA-F.]+?)(:(?<port>[0-9]{1,5}))?$")]
    private static partial Regex HostAndPort();
}
