namespace DemoApp.Tester.Addresses;

/// <summary>The address variables that every command gets, whatever its settings are.</summary>
internal static class UsualVariables
{
    public const string Prefix = "REDIS_", Port = "REDIS_PORT";

    /// <summary>It is set with <c>--sentinel</c>, and removed or emptied without.</summary>
    public const string Sentinels = "REDIS_SENTINELS";

    private static readonly KeyValuePair<string, string>[] All =
    [
        new("REDIS_URL", TestAddress.UrlPlaceholder),
        new("REDIS_HOST", TestAddress.HostPlaceholder),
        new(Port, TestAddress.PortPlaceholder),
        new("REDIS_URLS", TestAddress.UrlsPlaceholder),
        new("ConnectionStrings__redis", TestAddress.AddressPlaceholder),
        new(Sentinels, TestAddress.EndpointsPlaceholder),
    ];

    public static bool Has(string name) => Array.Exists(All, template => ConfigurationKey.AreSame(template.Key, name));

    public static IEnumerable<KeyValuePair<string, string>> GetTemplates(AppTestOptions options) =>
        All.Where(template => options.UsesSentinel || template.Key != Sentinels);
}
