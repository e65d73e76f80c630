using System.CommandLine.Parsing;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.RegularExpressions;
using DemoApp.Common;
using DemoApp.Platform.Files;
using DemoApp.Platform.Settings;
using DemoApp.Tester;
using DemoApp.Tester.Requests;
using DemoApp.Tester.Servers;

namespace DemoApp.Cli;

/// <summary>Parses the values of the options of <c>demoapp test</c>. Each error names the option and what it allows.</summary>
internal static partial class TestArguments
{
    private static readonly TimeSpan MaxDuration = TimeSpan.FromHours(1);

    public static string Text(ArgumentResult result) => result.Tokens[0].Value;

    public static string[] Texts(ArgumentResult result) => [.. result.Tokens.Select(token => token.Value)];

    public static string[] ParseUrls(ArgumentResult result)
    {
        List<string> urls = [];
        // HttpClient does not send a URL's user and password, and every verdict names its URL.
        foreach (var text in result.Tokens.Select(token => Passwords.RemoveFromUrl(token.Value)).Distinct())
        {
            if (Uri.TryCreate(RequestTemplate.Fill(text, 0), UriKind.Absolute, out var uri) && uri.Scheme is "http" or "https")
            {
                urls.Add(text);
            }
            else
            {
                Refuse<string>(result, text, "an address such as http://localhost:5000/cart");
            }
        }
        return [.. urls];
    }

    public static HttpMethod? ParseMethod(ArgumentResult result)
    {
        var text = Text(result);
        var isWord = text.Length > 0 && text.All(char.IsAsciiLetter);
        return isWord ? HttpMethod.Parse(text) : Refuse<HttpMethod>(result, text, "a method such as POST");
    }

    public static KeyValuePair<string, string>[] ParseHeaders(ArgumentResult result) =>
        [.. result.Tokens.Select(token => ParseHeader(result, token.Value))];

    /// <summary>The error leaves the text out, because it may be a secret.</summary>
    public static KeyValuePair<string, string?>[] ParseVariables(ArgumentResult result)
    {
        var variables = result.Tokens.Select(token => Variable().Match(token.Value)).ToList();
        if (!variables.TrueForAll(variable => variable.Success))
        {
            result.AddError("--env needs NAME=VALUE or NAME, such as 'CACHE_URL={url}'. A name has letters, digits, _, :, . and -.");
        }
        return [.. variables.Select(variable => KeyValuePair.Create(variable.Groups[1].Value, GetValue(variable.Groups[2])))];

        static string? GetValue(Group value) => value.Success ? value.Value : null;
    }

    /// <summary>The error leaves the text out, because a pasted address may contain a password.</summary>
    public static DnsEndPoint[] ParseAllowed(ArgumentResult result)
    {
        List<DnsEndPoint> allowed = [];
        foreach (var text in result.Tokens.Select(token => token.Value))
        {
            if (RedisUrl.Parse(text, out _) is { } url && url.Endpoint == text && text.EndsWith($":{url.Port}", StringComparison.Ordinal))
            {
                allowed.Add(new(url.Host, url.Port));
            }
            else
            {
                result.AddError("--allow needs HOST:PORT and nothing else, such as localhost:6379 or [::1]:6379.");
            }
        }
        return [.. allowed];
    }

    public static string? ParseBody(ArgumentResult result)
    {
        var text = Text(result);
        return text is ['@', .. var file] ? UseFile(result, file, File.ReadAllText, "@ and a file that can be read") : text;
    }

    public static X509Certificate2Collection? ParseCertificates(ArgumentResult result) =>
        UseFile(result, Text(result), ReadCertificates, "a PEM file with a certificate");

    /// <summary>The error leaves the value out, because it may contain a password.</summary>
    public static RedisUrl? ParseRedisUrl(ArgumentResult result)
    {
        var text = Text(result);
        var url = RedisUrl.Parse(text, out var refusal);
        if (url is null)
        {
            result.AddError(DescribeInvalidRedisUrl(text, refusal));
        }
        else if (url.ClientOptions is not "")
        {
            result.AddError("--redis has options after a comma, which only the shop's own client takes. Leave them out.");
        }
        return url;
    }

    /// <summary>The name goes into the Sentinels' configuration file and into a connection string.</summary>
    public static string? ParseMasterName(ArgumentResult result)
    {
        var text = Text(result);
        return MasterName().IsMatch(text) ? text : Refuse<string>(result, text, "letters, digits, dots, hyphens and underscores");
    }

    public static int ParsePort(ArgumentResult result)
    {
        if (int.TryParse(Text(result), out var port) && port is > 0 and <= IPEndPoint.MaxPort)
        {
            return port;
        }
        return Refuse<int>(result, Text(result), "a number from 1 to 65535");
    }

    public static TimeSpan ParseDuration(ArgumentResult result)
    {
        if (DurationText.Parse(Text(result)) is { } duration && duration > TimeSpan.Zero && duration <= MaxDuration)
        {
            return duration;
        }
        return Refuse<TimeSpan>(result, Text(result), "a time with a unit, such as 500ms or 2s, up to 1h");
    }

    /// <summary>Accepts only the dotted form. IPAddress also parses a single number, which here is more likely a port.</summary>
    public static IPAddress? ParseAddress(ArgumentResult result)
    {
        var text = Text(result);
        if (IPAddress.TryParse(text, out var address) && address.AddressFamily == AddressFamily.InterNetwork && $"{address}" == text)
        {
            return address;
        }
        return Refuse<IPAddress>(result, text, "an IPv4 address of this machine, or 0.0.0.0 for all");
    }

    public static Scenario[] ParseScenarios(ArgumentResult result, bool withSentinel)
    {
        List<Scenario> chosen = [];
        foreach (var name in result.Tokens.SelectMany(token => token.Value.Split(',', StringSplitOptions.TrimEntries)))
        {
            List<Scenario> found =
                [.. name is "all" ? Scenario.GetAll(withSentinel) : Scenario.All.Where(scenario => scenario.Name == name)];
            if (found is [])
            {
                Refuse<Scenario>(result, name, $"one of {string.Join(", ", Scenario.All.Select(scenario => scenario.Name))}, or all");
            }
            chosen.AddRange(found);
        }
        return [.. chosen.Distinct()];
    }

    /// <summary>Creates the file's folder now, so that a wrong path does not cost a whole run.</summary>
    public static string? ParseFile(ArgumentResult result) => UseFile(result, Text(result), path =>
    {
        Directory.CreateDirectory(Path.GetDirectoryName(path) ?? path);
        return Directory.Exists(path) ? Refuse<string>(result, Text(result), "a file, not a folder") : path;
    }, "a file in a folder that can be written");

    private static KeyValuePair<string, string> ParseHeader(ArgumentResult result, string text)
    {
        var header = Header().Match(text);
        if (!header.Success)
        {
            return Refuse<KeyValuePair<string, string>>(result, text, "'NAME: VALUE' in ASCII, such as 'Accept: text/html'");
        }
        return new(header.Groups[1].Value, header.Groups[2].Value);
    }

    private static X509Certificate2Collection ReadCertificates(string path)
    {
        X509Certificate2Collection certificates = [];
        certificates.ImportFromPemFile(path);
        if (certificates.Count == 0)
        {
            throw new CryptographicException();
        }
        return certificates;
    }

    private static string DescribeInvalidRedisUrl(string text, string? refusal)
    {
        var scheme = text.Split(':')[0];
        if (scheme.Contains("sentinel", StringComparison.OrdinalIgnoreCase))
        {
            return ServerProbe.NoOwnSentinel;
        }
        if (scheme.Contains("cluster", StringComparison.OrdinalIgnoreCase))
        {
            return ServerProbe.NoCluster;
        }
        refusal ??= "is no Redis URL. Use redis[s]://[USER:PASSWORD@]HOST:PORT[/DATABASE], and percent-encode the password.";
        return $"--redis {refusal}";
    }

    private static T? UseFile<T>(ArgumentResult result, string file, Func<string, T> use, string allowed)
    {
        try
        {
            return use(Path.GetFullPath(AppFolders.ExpandHome(file)));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException or CryptographicException)
        {
            return Refuse<T>(result, Text(result), allowed);
        }
    }

    private static T? Refuse<T>(ArgumentResult result, string value, string allowed)
    {
        result.AddError($"{(result.Parent as OptionResult)?.Option.Name} is '{value}'. Use {allowed}.");
        return default;
    }

    [GeneratedRegex(@"\A([A-Za-z0-9_.-]+): *([ -~]*)\z")]
    private static partial Regex Header();

    [GeneratedRegex(@"\A([A-Za-z_][A-Za-z0-9_:.-]*)(?:=(.*))?\z", RegexOptions.Singleline)]
    private static partial Regex Variable();

    [GeneratedRegex(@"\A[A-Za-z0-9_.-]+\z")]
    private static partial Regex MasterName();
}
