using System.Text.RegularExpressions;
using DemoApp.Common;
using StackExchange.Redis;

namespace DemoApp.Tester.Addresses;

/// <summary>One option of a Redis URL, or of a connection string of StackExchange.Redis.</summary>
internal sealed partial record ClientOption(string Name, string Value)
{
    /// <summary>These options of StackExchange.Redis say how the client behaves, and nothing about its server.</summary>
    private static readonly string[] ConnectionStringOptions =
    [
        "abortConnect", "allowAdmin", "asyncTimeout", "configCheckSeconds", "connectMode", "connectRetry", "connectTimeout",
        "highIntegrity", "keepAlive", "maxLeased", "maxReplySize", "protocol", "responseTimeout", "sharedSubscriptionConnection",
        "syncTimeout", "tcpKeepAlive", "topologyRefreshSeconds",
    ];

    private static readonly string[] UrlOptions =
    [
        // These are redis-py's.
        "decode_responses", "health_check_interval", "max_connections", "protocol", "retry_on_timeout", "socket_connect_timeout",
        "socket_keepalive", "socket_timeout", "timeout",
        // These are ioredis's.
        "autoResendUnfulfilledCommands", "commandTimeout", "connectTimeout", "enableOfflineQueue", "enableReadyCheck", "keepAlive",
        "lazyConnect", "maxRetriesPerRequest", "socketTimeout",
        // These are go-redis's.
        "conn_max_idle_time", "conn_max_lifetime", "dial_timeout", "max_active_conns", "max_idle_conns", "max_retries", "max_retry_backoff",
        "min_idle_conns", "min_retry_backoff", "pool_size", "pool_timeout", "read_timeout", "write_timeout",
    ];

    public bool IsKeptInConnectionString => IsOn(ConnectionStringOptions);

    public bool IsKeptInUrl => IsOn(UrlOptions);

    /// <summary>ioredis leaves a URL's values as text. It skips a limit that is no number, and takes "false" for true.</summary>
    public bool IsIgnoredByIoredis => (Name, Value) is ("commandTimeout" or "keepAlive" or "maxRetriesPerRequest", _)
        or ("autoResendUnfulfilledCommands" or "enableOfflineQueue" or "enableReadyCheck" or "lazyConnect", "false");

    /// <summary>A misplaced password can look like a name, as an access key that ends in <c>=</c> does.</summary>
    public string ShownName => PlainName().IsMatch(Name) ? Name : "an option without a valid name";

    /// <summary>Returns the options. A URL's TLS, credentials and database are among them, without their values.</summary>
    public static List<ClientOption> Parse(string address)
    {
        if (!RedisUrl.HasScheme(address))
        {
            return [.. ParsePairs(address.Split(','))];
        }
        var url = Url().Match(address.Trim()).Groups;
        string[] parts = ["ssl", "user", "password", "database"];
        var present = parts.Where(part => url[part].Length > 0).Select(part => new ClientOption(part, ""));
        return [.. present, .. ParsePairs(url["rest"].Value.Split('?', '&', ',').Skip(1))];
    }

    /// <summary>
    /// Also returns what StackExchange.Redis sets by itself, for a provider's host name or for <c>defaults=</c>. That option cannot be
    /// kept, because it may turn TLS on.
    /// </summary>
    public static List<ClientOption> ParseEffective(string address)
    {
        var written = Parse(address);
        if (RedisUrl.HasScheme(address) || Read(address, ignoreUnknown: true) is not { } effective)
        {
            return written;
        }
        (bool Applies, ClientOption Option)[] implied =
        [
            (!effective.AbortOnConnectFail, new("abortConnect", "false")),
            (effective.Protocol == RedisProtocol.Resp3, new("protocol", "resp3")),
            (effective.Ssl, new("ssl", "true")),
        ];
        var added = implied.Where(rule => rule.Applies).Select(rule => rule.Option);
        return [.. written, .. added.Where(option => !written.Exists(option.HasSameName))];
    }

    /// <returns>Null if StackExchange.Redis refuses the connection string.</returns>
    public static ConfigurationOptions? Read(string connectionString, bool ignoreUnknown)
    {
        try
        {
            return ConfigurationOptions.Parse(connectionString, ignoreUnknown);
        }
        catch (Exception e) when (e is ArgumentException or FormatException or OverflowException)
        {
            return null;
        }
    }

    /// <summary>Masks the value of each option that is on neither list, because it may be a secret.</summary>
    public static string HideUnlisted(string text) => Pair().Replace(text, pair =>
    {
        var option = new ClientOption(pair.Groups["name"].Value, pair.Groups["value"].Value.Trim());
        var isShown = option.IsKeptInUrl || option.IsKeptInConnectionString || TestAddress.IsPlaceholder(option.Value);
        return isShown ? pair.Value : $"{option.Name}={Passwords.Mask}";
    });

    public bool HasSameName(ClientOption other) => Name.Equals(other.Name, StringComparison.OrdinalIgnoreCase);

    public override string ToString() => $"{Name}={Value}";

    private static IEnumerable<ClientOption> ParsePairs(IEnumerable<string> pairs) => pairs
        .Select(pair => pair.Split('=', 2, StringSplitOptions.TrimEntries)).Where(pair => pair.Length == 2)
        .Select(pair => new ClientOption(pair[0], pair[1]));

    /// <summary>After a wrong separator, the value has the following options in it, and perhaps the password.</summary>
    private bool IsOn(string[] list) => list.Contains(Name, StringComparer.OrdinalIgnoreCase) && PlainValue().IsMatch(Value);

    [GeneratedRegex(@"\A\$?[A-Za-z_]{1,32}\z")]
    private static partial Regex PlainName();

    [GeneratedRegex(@"\A[A-Za-z0-9.:-]{1,16}\z")]
    private static partial Regex PlainValue();

    /// <summary>The credentials reach to the last @, because generated passwords often have an unescaped ?, / or @.</summary>
    [GeneratedRegex(
        @"\A((?<ssl>rediss|valkeys)|[^:]*)://(((?<user>[^:]*):)?(?<password>.*)@)?[^/?&,]*(/0*(?<database>\d*))?(?<rest>.*)",
        RegexOptions.IgnoreCase | RegexOptions.Singleline | RegexOptions.ExplicitCapture)]
    private static partial Regex Url();

    /// <summary>A value reaches to the next &amp; in a query, and to the next comma elsewhere.</summary>
    [GeneratedRegex(@"(?<=[?&])(?<name>[\w.-]+)=(?<value>[^&]*)|(?<![\w.-])(?<name>[\w.-]+)\s*=(?<value>[^,]*)")]
    private static partial Regex Pair();
}
