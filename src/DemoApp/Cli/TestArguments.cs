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

    public static string[] ParseUrls(ArgumentResult result) =>
    [
        .. result.Tokens.Select(token => token.Value).Distinct().Select(text =>
            Uri.TryCreate(RequestTemplate.Fill(text, 0), UriKind.Absolute, out var uri) && uri.Scheme is "http" or "https"
                ? text : Refuse<string>(result, text, "an address such as http://localhost:5000/cart")).OfType<string>(),
    ];

    public static HttpMethod? ParseMethod(ArgumentResult result) => Text(result) is [_, ..] text && text.All(char.IsAsciiLetter)
        ? HttpMethod.Parse(text) : Refuse<HttpMethod>(result, Text(result), "a method such as POST");

    public static KeyValuePair<string, string>[] ParseHeaders(ArgumentResult result) =>
    [
        .. result.Tokens.Select(token => Header().Match(token.Value) is { Success: true } header
            ? new(header.Groups[1].Value, header.Groups[2].Value)
            : Refuse<KeyValuePair<string, string>>(result, token.Value, "'NAME: VALUE' in ASCII, such as 'Accept: text/html'")),
    ];

    public static string? ParseBody(ArgumentResult result) => Text(result) is ['@', .. var file]
        ? UseFile(result, file, File.ReadAllText, "@ and a file that can be read") : Text(result);

    public static X509Certificate2Collection? ParseCertificates(ArgumentResult result) => UseFile(result, Text(result), path =>
    {
        X509Certificate2Collection certificates = [];
        certificates.ImportFromPemFile(path);
        return certificates.Count > 0 ? certificates : throw new CryptographicException();
    }, "a PEM file with a certificate");

    /// <summary>The error leaves the value out, because it may contain a password.</summary>
    public static RedisUrl? ParseRedisUrl(ArgumentResult result)
    {
        var (text, url) = (Text(result), RedisUrl.Parse(Text(result), out var refusal));
        if (url is { ClientOptions: not "" })
        {
            result.AddError("--redis has options after a comma, which only the shop's own client takes. Leave them out.");
        }
        else if (url is null)
        {
            refusal ??= "is no Redis URL. Use redis[s]://[USER:PASSWORD@]HOST:PORT[/DATABASE], and percent-encode the password.";
            var scheme = text.Split(':')[0];
            result.AddError(
                scheme.Contains("sentinel", StringComparison.OrdinalIgnoreCase) ? ServerProbe.NoOwnSentinel
                : scheme.Contains("cluster", StringComparison.OrdinalIgnoreCase) ? ServerProbe.NoCluster
                : $"--redis {refusal}");
        }
        return url;
    }

    /// <summary>The name goes into the Sentinels' configuration file and into a connection string.</summary>
    public static string? ParseMasterName(ArgumentResult result) => MasterName().IsMatch(Text(result))
        ? Text(result) : Refuse<string>(result, Text(result), "letters, digits, dots, hyphens and underscores");

    public static int? ParsePort(ArgumentResult result) => int.TryParse(Text(result), out var port) && port is > 0 and <= IPEndPoint.MaxPort
        ? port : Refuse<int?>(result, Text(result), "a number from 1 to 65535");

    public static TimeSpan? ParseDuration(ArgumentResult result) =>
        DurationText.ParseUnits(Text(result)) is { Ticks: > 0 } duration && duration <= MaxDuration
            ? duration : Refuse<TimeSpan?>(result, Text(result), "a time with a unit, such as 500ms or 2s, up to 1h");

    /// <summary>IPAddress also parses a single number, which here is more likely a port.</summary>
    public static IPAddress? ParseAddress(ArgumentResult result) =>
        IPAddress.TryParse(Text(result), out var address) && address.AddressFamily == AddressFamily.InterNetwork
        && $"{address}" == Text(result)
            ? address : Refuse<IPAddress>(result, Text(result), "an IPv4 address of this machine, or 0.0.0.0 for all");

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

    private static string Text(ArgumentResult result) => result.Tokens[0].Value;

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

    [GeneratedRegex(@"\A[A-Za-z0-9_.-]+\z")]
    private static partial Regex MasterName();
}
