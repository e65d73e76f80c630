using System.Net;

namespace DemoApp.Platform.Edge;

/// <param name="Setting">The setting that the address comes from.</param>
/// <param name="CertificateSection">The section that configures the certificate of an https address.</param>
internal sealed record ListenAddress(string Setting, string Url, string CertificateSection)
{
    /// <summary>The parsed address, with 0.0.0.0 for the hosts <c>*</c> and <c>+</c>; null if it is not an http or https URL.</summary>
    public Uri? Uri
    {
        get
        {
            var url = Url.Replace("//*", "//0.0.0.0", StringComparison.Ordinal).Replace("//+", "//0.0.0.0", StringComparison.Ordinal);
            if (!Uri.TryCreate(url, UriKind.Absolute, out var uri))
            {
                return null;
            }
            return uri.Scheme is "http" or "https" ? uri : null;
        }
    }

    /// <summary>Whether only this machine can reach the address.</summary>
    public bool IsLocal => Uri is { IsLoopback: true };

    /// <summary>The loopback addresses that a wildcard or the name localhost includes.</summary>
    public IPAddress[] Loopbacks => Uri?.Host switch
    {
        "0.0.0.0" when Url.Contains("//0.0.0.0", StringComparison.Ordinal) => [IPAddress.Loopback],
        "0.0.0.0" or "[::]" or "localhost" => [IPAddress.Loopback, IPAddress.IPv6Loopback],
        _ => [],
    };
}

/// <summary>
/// Predicts where Kestrel will listen, so that the addresses can be checked before it starts. Kestrel prefers <c>Kestrel:Endpoints</c>, then
/// <c>Urls</c> (also ASPNETCORE_URLS), then the ports of ASPNETCORE_HTTP_PORTS and ASPNETCORE_HTTPS_PORTS on every interface.
/// </summary>
internal static class ListenAddresses
{
    public const string Default = "http://localhost:8080";
    private const string DefaultCertificate = "Kestrel:Certificates:Default";

    public static void UseDefaultUrl(this IConfiguration configuration)
    {
        if (Read(configuration).Count == 0)
        {
            configuration["Urls"] = Default;
        }
    }

    public static IReadOnlyList<ListenAddress> Read(IConfiguration configuration)
    {
        var urls = Split(configuration["Urls"]).Select(url => new ListenAddress("Urls", url, DefaultCertificate)).ToList();
        var endpoints = configuration.GetSection("Kestrel:Endpoints").GetChildren().Select(FromEndpoint).ToList();
        var urlsFirst = urls.Count > 0 && bool.TryParse(configuration["preferHostingUrls"], out var prefer) && prefer;
        if (endpoints.Count > 0 && !urlsFirst)
        {
            return endpoints;
        }
        if (urls.Count > 0)
        {
            return urls;
        }
        return [.. FromPorts(configuration, "http"), .. FromPorts(configuration, "https")];
    }

    private static ListenAddress FromEndpoint(IConfigurationSection endpoint) => new(
        $"{endpoint.Path}:Url", endpoint["Url"] ?? "",
        endpoint.GetSection("Certificate").Exists() ? $"{endpoint.Path}:Certificate" : DefaultCertificate);

    private static IEnumerable<ListenAddress> FromPorts(IConfiguration configuration, string scheme)
    {
        var key = $"{scheme.ToUpperInvariant()}_PORTS";
        return Split(configuration[key]).Select(port => new ListenAddress($"ASPNETCORE_{key}", $"{scheme}://*:{port}", DefaultCertificate));
    }

    private static string[] Split(string? text) =>
        (text ?? "").Split(';', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
}
