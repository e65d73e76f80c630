using System.Net;
using DemoApp.Platform.Settings;
using Microsoft.AspNetCore.HttpOverrides;
using IPNetwork = System.Net.IPNetwork;

namespace DemoApp.Platform.Edge;

/// <summary>
/// Section <c>ForwardedHeaders</c>: the proxies that may state a client's address and scheme. By default there are none. The host is never
/// taken from a forwarded header, because proxies pass Host on unchanged.
/// </summary>
internal static class TrustedProxies
{
    private const string Proxies = "ForwardedHeaders:KnownProxies";
    private const string Networks = "ForwardedHeaders:KnownNetworks";

    /// <summary>Without any, the middleware must stay out of the pipeline: it trusts everyone when its lists are empty.</summary>
    public static bool HasTrustedProxies(this IConfiguration configuration) =>
        GetList(configuration, Proxies).Any() || GetList(configuration, Networks).Any();

    public static void AddTrustedProxies(this IServiceCollection services, IConfiguration configuration) =>
        services.AddOptions<ForwardedHeadersOptions>()
            .Configure(options =>
            {
                options.ForwardedHeaders = ForwardedHeaders.XForwardedFor | ForwardedHeaders.XForwardedProto;
                options.ForwardLimit = null;
                options.KnownProxies.Clear();
                options.KnownIPNetworks.Clear();
                foreach (var proxy in GetList(configuration, Proxies).Select(item => ParseProxy(item.Text)).OfType<IPAddress>())
                {
                    options.KnownProxies.Add(proxy);
                }
                foreach (var network in GetList(configuration, Networks).Select(item => ParseNetwork(item.Text)).OfType<IPNetwork>())
                {
                    options.KnownIPNetworks.Add(network);
                }
            })
            .Validate(_ => GetList(configuration, Proxies).Where(item => ParseProxy(item.Text) is null)
                .Select(item => $"{item.Key} is '{item.Text}'. Use an IP address such as 10.0.0.7."))
            .Validate(_ => GetList(configuration, Networks).Where(item => ParseNetwork(item.Text) is null)
                .Select(item => $"{item.Key} is '{item.Text}'. Use a network such as 10.0.0.0/8, not one that includes every address."))
            .Validate(
                _ => !"true".Equals(configuration["FORWARDEDHEADERS_ENABLED"], StringComparison.OrdinalIgnoreCase),
                $"ASPNETCORE_FORWARDEDHEADERS_ENABLED would trust anyone. Set {Proxies} or {Networks} instead.")
            .ValidateOnStart();

    private static IPAddress? ParseProxy(string text) => IPAddress.TryParse(text, out var address) ? address : null;

    private static IPNetwork? ParseNetwork(string text) => IPNetwork.TryParse(text, out var network) && network.PrefixLength > 0 ? network : null;

    /// <summary>Reads a list that is written as an array, or as one text with commas.</summary>
    private static IEnumerable<(string Key, string Text)> GetList(IConfiguration configuration, string key) => configuration[key] is { } text
        ? text.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries).Select(item => (key, item))
        : configuration.GetSection(key).GetChildren().Select(child => (child.Path, child.Value ?? ""));
}
