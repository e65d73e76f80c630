using System.Text.RegularExpressions;
using DemoApp.Common;

namespace DemoApp.Tester.Addresses;

/// <summary>Where one command finds the test's Redis, in each form that a variable can have.</summary>
/// <param name="Ports">The clusters', or the Sentinels'.</param>
internal sealed partial record TestAddress(AppTestOptions Options, string Host, IReadOnlyList<int> Ports)
{
    public const string UrlPlaceholder = "{url}", UrlsPlaceholder = "{urls}";
    public const string AddressPlaceholder = "{address}", EndpointsPlaceholder = "{endpoints}";
    public const string HostPlaceholder = "{host}", PortPlaceholder = "{port}";
    public const string EndpointTemplate = $"{HostPlaceholder}:{PortPlaceholder}";

    /// <summary>Has the credentials and the database.</summary>
    public RedisUrl Server => Options.Redis ?? new(Host, Ports[0], Password: Options.Password);

    /// <summary>A worker has its own port, and also reaches the test at <c>--port</c>.</summary>
    public TestListener Listener => new(Options.Listen, Options.Port is { } port ? [.. Ports, port] : Ports);

    private string Endpoints => string.Join(',', Ports.Select(port => $"{Host}:{port}"));

    public static bool HasPlaceholder(string template) => Placeholder().IsMatch(template);

    public static bool IsPlaceholder(string text) => Placeholder().Match(text).Value == text && text.EndsWith('}');

    /// <summary>Returns the address as the output shows it.</summary>
    public TestAddress WithoutPassword() =>
        Server.Password is null ? this : this with { Options = Options with { Redis = Server with { Password = Passwords.Mask } } };

    /// <summary>
    /// Returns the address that stands in for a value of the user's. StackExchange.Redis leaves a demoted primary only behind a host
    /// name, and without Sentinels. So in that library's formats, a name is replaced by a name.
    /// </summary>
    public TestAddress StandInFor(string? own, string template)
    {
        var isLibrarysFormat = template == EndpointTemplate || template.Contains(AddressPlaceholder, StringComparison.Ordinal);
        var needsName = isLibrarysFormat && !Options.UsesSentinel && AddressValue.Parse(own ?? "") is { HasHostName: true };
        return needsName && TestListener.IncludesLocalhost(Options.Listen) ? this with { Host = TestListener.Localhost } : this;
    }

    /// <summary>Replaces the placeholders, and adds to each the user's options that suit its form.</summary>
    public string Fill(string template, IReadOnlyList<ClientOption> own) => Placeholder().Replace(template, placeholder =>
    {
        var query = placeholder.Groups["query"].Value;
        return placeholder.Groups["name"].Value switch
        {
            "host" => Host + query,
            "port" => Ports[0] + query,
            "endpoints" => Endpoints + query,
            "address" => GetConnectionString(own) + query,
            "urls" => string.Join(',', Ports.Select(port => GetUrl(port, own, query))),
            _ => GetUrl(Ports[0], own, query),
        };
    });

    /// <summary>The test's own options win, such as the protocol from <c>--redis</c>.</summary>
    private static IEnumerable<ClientOption> FindNew(IEnumerable<ClientOption> own, string address) =>
        own.Where(option => !ClientOption.Parse(address).Exists(option.HasSameName));

    private string GetConnectionString(IEnumerable<ClientOption> own)
    {
        var address = Options.UsesSentinel
            ? $"{Endpoints},serviceName={Options.MasterName}"
            : Server.ToConnectionString(Host, Ports[0], Options.UsesTls);
        return address + string.Concat(FindNew(own, address).Where(option => option.IsKeptInConnectionString).Select(kept => $",{kept}"));
    }

    /// <param name="query">What follows the placeholder from a question mark on, or nothing.</param>
    private string GetUrl(int port, IEnumerable<ClientOption> own, string query)
    {
        var url = Server.ToProxyUrl(Host, port, Options.UsesTls);
        var kept = FindNew(own, url).Where(option => option.IsKeptInUrl).Select(option => $"{option}");
        var parameters = string.Join('&', kept.Concat(query.Split('?', 2, StringSplitOptions.RemoveEmptyEntries)));
        if (parameters == "")
        {
            return url;
        }
        return url.Contains('?', StringComparison.Ordinal) ? $"{url}&{parameters}" : $"{url}?{parameters}";
    }

    [GeneratedRegex(@"\{(?<name>url|urls|address|endpoints|host|port)\}(?<query>\?[^{?]*)?")]
    private static partial Regex Placeholder();
}
