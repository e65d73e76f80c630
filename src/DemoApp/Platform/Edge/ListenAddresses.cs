namespace DemoApp.Platform.Edge;

/// <param name="Setting">The one that names it.</param>
/// <param name="Certificate">Where the certificate of an https address is configured.</param>
internal sealed record ListenAddress(string Setting, string Url, string Certificate)
{
    /// <summary>Whether only this machine can reach it.</summary>
    public bool IsLocal => Uri.TryCreate(
        Url.Replace("//*", "//any.invalid", StringComparison.Ordinal).Replace("//+", "//any.invalid", StringComparison.Ordinal),
        UriKind.Absolute, out var uri) && uri.IsLoopback;
}

/// <summary>
/// Where the program will listen, by whichever setting says so. Kestrel's own order: <c>Kestrel:Endpoints</c>, then <c>Urls</c>
/// (ASPNETCORE_URLS too), then the ports of ASPNETCORE_HTTP_PORTS and ASPNETCORE_HTTPS_PORTS at every address.
/// </summary>
internal static class ListenAddresses
{
    public const string Default = "http://localhost:8080";
    private const string Endpoints = "Kestrel:Endpoints";
    private const string Certificate = "Kestrel:Certificates:Default";

    public static IReadOnlyList<ListenAddress> Read(IConfiguration configuration)
    {
        var urls = Split(configuration["Urls"]).Select(url => new ListenAddress("Urls", url, Certificate)).ToList();
        var endpoints = configuration.GetSection(Endpoints).GetChildren().Select(Endpoint).ToList();
        var urlsFirst = urls.Count > 0 && bool.TryParse(configuration["preferHostingUrls"], out var prefer) && prefer;
        return endpoints.Count > 0 && !urlsFirst ? endpoints
            : urls.Count > 0 ? urls
            : [.. Ports(configuration, "http"), .. Ports(configuration, "https")];
    }

    private static ListenAddress Endpoint(IConfigurationSection endpoint) => new(
        $"{endpoint.Path}:Url", endpoint["Url"] ?? "", endpoint.GetSection("Certificate").Exists() ? $"{endpoint.Path}:Certificate" : Certificate);

    private static IEnumerable<ListenAddress> Ports(IConfiguration configuration, string scheme)
    {
        var setting = $"{scheme.ToUpperInvariant()}_PORTS";
        return Split(configuration[setting]).Select(port => new ListenAddress($"ASPNETCORE_{setting}", $"{scheme}://*:{port}", Certificate));
    }

    private static string[] Split(string? text) =>
        (text ?? "").Split(';', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
}
