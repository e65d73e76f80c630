using System.Globalization;
using System.Text.RegularExpressions;

namespace DemoApp.Common;

/// <summary>The address and credentials of a server, from <c>[SCHEME://][[USER]:PASSWORD@]HOST[:PORT][/DATABASE][?QUERY]</c>.</summary>
internal sealed partial record RedisUrl(
    string Host, int Port, bool UsesTls = false, string? User = null, string? Password = null, int Database = 0)
{
    public const int DefaultPort = 6379;

    /// <summary>The host as the URL has it, with its port if it has one.</summary>
    public string Endpoint { get; private init; } = "";

    /// <summary>The version of RESP; null leaves it to the client.</summary>
    public string? Protocol { get; private init; }

    /// <summary>The options of StackExchange.Redis that follow the URL, each after a comma.</summary>
    public string ClientOptions { get; private init; } = "";

    /// <summary>The database and the protocol as such options.</summary>
    public string SessionOptions
    {
        get
        {
            var database = Database == 0 ? "" : $",defaultDatabase={Database}";
            return Protocol is null ? database : $"{database},protocol=resp{Protocol}";
        }
    }

    public static bool HasScheme(string text) => Scheme().IsMatch(text.Trim());

    /// <summary>Returns whether the text has a URL or a call of redis-cli anywhere in it, as a pasted line does.</summary>
    public static bool OccursIn(string text) => UrlOrCommand().IsMatch(text);

    /// <param name="refusal">Names a part that cannot be honoured, and follows the name of the flag. It never quotes a password.</param>
    /// <returns>Null if the text is no such URL, or has such a part.</returns>
    public static RedisUrl? Parse(string text, out string? refusal)
    {
        refusal = null;
        var prefix = Scheme().Match(text.Trim());
        var scheme = prefix.Success ? prefix.Groups["name"].Value.ToLowerInvariant() : "redis";
        if (scheme is not ("redis" or "rediss" or "valkey" or "valkeys"))
        {
            refusal = $"has the scheme {scheme}. Use redis, rediss, valkey or valkeys, with the address of one server.";
            return null;
        }

        // Everything before the last @ would pass for the user and the password.
        var rest = text.Trim()[prefix.Length..];
        if (OccursIn(rest))
        {
            refusal = "has more than an address, such as redis-cli -u or NAME= before it. "
                + "Give only the URL, as in redis://USER:PASSWORD@HOST:PORT.";
            return null;
        }

        if (AfterScheme().Match(rest) is not { Success: true, Groups: var parts })
        {
            return null;
        }

        // As in redis-cli, a single word before the @ is the password.
        string?[] credentials = [null, .. parts["credentials"].Value.Split(':', 2).Select(Decode)];
        var url = new RedisUrl(
            parts["host"].Value.Trim('[', ']'), Number(parts["port"].Value) ?? DefaultPort, scheme is "rediss" or "valkeys",
            credentials[^2], credentials[^1], Number(parts["database"].Value) ?? 0)
        {
            Endpoint = parts["endpoint"].Value,
            ClientOptions = parts["options"].Value,
        };
        if (url.Port is 0 or > ushort.MaxValue)
        {
            refusal = $"has the port {url.Port}. Use one from 1 to {ushort.MaxValue}.";
            return null;
        }

        foreach (var (name, value) in parts["name"].Captures.Zip(parts["value"].Captures))
        {
            url = url.WithParameter(name.Value.ToLowerInvariant(), Decode(value.Value));
            if (url is null)
            {
                refusal = $"has the query parameter {name}, which DemoApp cannot honour. "
                    + "It takes db=NUMBER, protocol=2 or 3, ssl=true, ssl_cert_reqs=required, username and password.";
                return null;
            }
        }

        return url;
    }

    /// <summary>Returns the URL of a proxy in front of this server. It has the same credentials.</summary>
    public string ToProxyUrl(string host, int port, bool hasTls = false)
    {
        var credentials = Password is null ? "" : $"{Uri.EscapeDataString(User ?? "")}:{Uri.EscapeDataString(Password)}@";
        var query = Protocol is null ? "" : $"?protocol={Protocol}";
        var path = Database == 0 ? "" : $"/{Database}";
        return $"{(hasTls ? "rediss" : "redis")}://{credentials}{host}:{port}{path}{query}";
    }

    /// <summary>Returns the same in the format of StackExchange.Redis. A temporary authority has no list of revocations.</summary>
    public string ToConnectionString(string host, int port, bool hasTls = false) =>
        $"{host}:{port}{(User is null ? "" : $",user={User}")}{(Password is null ? "" : $",password={Password}")}"
        + SessionOptions + (hasTls ? ",ssl=true,checkCertificateRevocation=false" : "");

    public override string ToString() => $"{Host}:{Port}";

    private RedisUrl? WithParameter(string name, string? value) => (name, value?.ToLowerInvariant()) switch
    {
        ("db" or "database", _) when Number(value) is { } database => this with { Database = database },
        ("protocol", "2" or "3") => this with { Protocol = value },
        ("ssl" or "tls", "true") => this with { UsesTls = true },
        ("ssl" or "tls", "false") when !UsesTls => this,
        ("ssl_cert_reqs", "required" or "cert_required") => this,
        ("username", _) => this with { User = value },
        ("password", _) => this with { Password = value },
        _ => null,
    };

    private static string? Decode(string part) => part.Length > 0 ? Uri.UnescapeDataString(part) : null;

    private static int? Number(string? text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;

    [GeneratedRegex("^(?<name>[a-zA-Z][a-zA-Z+-]*)://")]
    private static partial Regex Scheme();

    [GeneratedRegex(@"(redis|valkey)(s?://|-cli\s)", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex UrlOrCommand();

    // System.Uri is not used, because it rejects the unescaped '/', '#' and '@' that generated passwords often contain.
    [GeneratedRegex(
        """
        ^((?<credentials>.*)@)??
        (?<endpoint>(?<host>\[[0-9a-fA-F:.]+\]|[\w.-]+)(:(?<port>[0-9]{1,5}))?)
        (/(?<database>[0-9]{1,9})?)?
        ([?&](?<name>[\w.-]+)=(?<value>[^?&,@]*))*
        (?<options>,\w+=.*)?$
        """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture)]
    private static partial Regex AfterScheme();
}
