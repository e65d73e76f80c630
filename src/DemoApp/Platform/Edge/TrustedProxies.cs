using System.Net;
using Microsoft.AspNetCore.HttpOverrides;
using Microsoft.Extensions.Options;

namespace DemoApp.Platform.Edge;

/// <summary>
/// Section <c>ForwardedHeaders</c>: whose word is taken for who the client is and whether it came by https. By default nobody's.
/// The host is never taken from a header: a proxy passes Host on as it came.
/// </summary>
internal sealed record TrustedProxies(IReadOnlyList<IPAddress> Proxies, IReadOnlyList<System.Net.IPNetwork> Networks)
{
    private const string Section = "ForwardedHeaders";

    public bool Any => Proxies.Count + Networks.Count > 0;

    /// <exception cref="OptionsValidationException">An entry is no address or no network, or everyone would be believed.</exception>
    public static TrustedProxies Read(IConfiguration configuration)
    {
        var mistakes = new List<string>();
        var (proxies, networks) = (new List<IPAddress>(), new List<System.Net.IPNetwork>());
        foreach (var (key, text) in Entries(configuration, "KnownProxies"))
        {
            if (IPAddress.TryParse(text, out var address))
            {
                proxies.Add(address);
                continue;
            }
            mistakes.Add($"{key} is '{text}'. Use an IP address such as 10.0.0.7.");
        }
        foreach (var (key, text) in Entries(configuration, "KnownNetworks"))
        {
            if (System.Net.IPNetwork.TryParse(text, out var network) && network.PrefixLength > 0)
            {
                networks.Add(network);
                continue;
            }
            mistakes.Add($"{key} is '{text}'. Use a network such as 10.0.0.0/8, not one that includes every address.");
        }
        // The framework's own switch believes whoever sends the header.
        if (configuration["FORWARDEDHEADERS_ENABLED"] is { } all && all.Equals("true", StringComparison.OrdinalIgnoreCase))
        {
            mistakes.Add(
                $"ASPNETCORE_FORWARDEDHEADERS_ENABLED would trust anyone. Set {Section}:KnownProxies or {Section}:KnownNetworks instead.");
        }
        return mistakes.Count == 0
            ? new(proxies, networks) : throw new OptionsValidationException(Section, typeof(TrustedProxies), mistakes);
    }

    public ForwardedHeadersOptions Options()
    {
        var options = new ForwardedHeadersOptions { ForwardedHeaders = ForwardedHeaders.XForwardedFor | ForwardedHeaders.XForwardedProto,
            ForwardLimit = null };
        options.KnownProxies.Clear();
        options.KnownIPNetworks.Clear();
        foreach (var proxy in Proxies)
        {
            options.KnownProxies.Add(proxy);
        }
        foreach (var network in Networks)
        {
            options.KnownIPNetworks.Add(network);
        }
        return options;
    }

    /// <summary>As a list, or as one text with commas.</summary>
    private static IEnumerable<(string Key, string Text)> Entries(IConfiguration configuration, string name)
    {
        var section = configuration.GetSection($"{Section}:{name}");
        return section.Value is { } text
            ? text.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries).Select(one => (section.Path, one))
            : section.GetChildren().Select(child => (child.Path, child.Value ?? ""));
    }
}
