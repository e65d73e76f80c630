using DemoApp.Platform.Settings;
using DemoApp.Redis.Connections;
using StackExchange.Redis;

namespace DemoApp.Redis;

/// <summary>Turns the entries of section <c>Clusters</c> into sites, and validates their names, addresses and files.</summary>
internal static class SiteSettings
{
    private const string NameRule = "up to 63 of a-z, 0-9 and '-'";

    public static SiteConfig ToSite(IConfigurationSection entry)
    {
        var redb = Get("Redb");
        var usesPortForward = entry.GetSwitch("PortForward") == true;
        var serviceHost = $"{Get("Service") ?? redb ?? Get("Database") ?? TestdbRoute.Own}.{Get("Namespace") ?? "redis"}.svc";
        var testdb = Get("Testdb") ?? (redb is not null || usesPortForward ? serviceHost : "");
        var isInCluster = !usesPortForward && new RedisAddress(testdb).Endpoint?.StartsWith(serviceHost, StringComparison.Ordinal) == true;
        var files = new AccessFiles(
            Get(AccessFiles.UserSetting), Get(AccessFiles.PasswordSetting), Get(AccessFiles.CaSetting), Get(AccessFiles.CertificateSetting),
            Get(AccessFiles.KeySetting));
        return new(entry["Name"] ?? "", testdb, Get("Federated"), Get("ShopUrl"), files, redb)
        {
            Section = entry.Path,
            UsesPortForward = usesPortForward,
            CanDeriveFederated = isInCluster && Get("Federated") is null,
        };

        string? Get(string key) => string.IsNullOrWhiteSpace(entry[key]) ? null : entry[key];
    }

    public static IEnumerable<string> FindErrors(IConfigurationSection clusters, IEnumerable<SiteConfig> sites)
    {
        var names = new HashSet<string>();
        foreach (var (entry, site) in clusters.GetChildren().Zip(sites))
        {
            if (!IsName(site.Name))
            {
                yield return $"{entry.Path}:Name is '{site.Name}'. Use the cluster's Kubernetes name: {NameRule}.";
            }
            else if (!names.Add(site.Name))
            {
                yield return $"{entry.Path}:Name '{site.Name}' is used twice. Each cluster needs its own name.";
            }
            foreach (var key in (string[])["Database", "Service"])
            {
                if (!string.IsNullOrWhiteSpace(entry[key]) && !IsName(entry[key]!))
                {
                    yield return $"{entry.Path}:{key} is '{entry[key]}'. Use its name in Kubernetes: {NameRule}.";
                }
            }
            if (site.Redb is { } redb && !IsName(redb))
            {
                yield return $"{entry.Path}:Redb is '{redb}'. Use the name of a RedisEnterpriseDatabase: {NameRule}.";
            }
            foreach (var error in FindAccessErrors(entry, site))
            {
                yield return error;
            }
            if (site.ShopUrl is { } url && !(Uri.TryCreate(url, UriKind.Absolute, out var uri) && uri.Scheme is "http" or "https"))
            {
                yield return $"{entry.Path}:ShopUrl is '{url}'. Use an address such as http://shop-b.example, or leave it empty.";
            }
        }
    }

    private static List<string> FindAccessErrors(IConfigurationSection entry, SiteConfig site)
    {
        var errors = new List<string>();
        var needsPort = site is { Redb: null, UsesPortForward: false };
        var usesTls = ParseAddress($"{entry.Path}:Testdb", site.Testdb, needsPort, errors)?.Ssl == true;
        if (site.Federated is { } federated)
        {
            usesTls |= ParseAddress($"{entry.Path}:Federated", federated, needsPort: true, errors)?.Ssl == true;
        }
        if (site.Files is { Key: not null, Certificate: null })
        {
            errors.Add($"{entry.Path}:{AccessFiles.KeySetting} is set without {AccessFiles.CertificateSetting}. Set both.");
        }
        if (!usesTls && site.Redb is null && site.Files is { Ca: not null } or { Certificate: not null })
        {
            var setting = site.Files.Ca is null ? AccessFiles.CertificateSetting : AccessFiles.CaSetting;
            errors.Add($"{entry.Path}:{setting} is for TLS, but {entry.Path}:Testdb does not use it. Add ,ssl=true to the address.");
        }
        try
        {
            site.Access.Read();
        }
        catch (AccessException error) when (error.Setting is { } setting)
        {
            errors.Add($"{entry.Path}:{setting} is '{entry[setting]}', but this file {error.Fault}.");
        }
        catch (Exception error) when (error is AccessException or ArgumentException)
        {
            // A redb's port and password come from Kubernetes after the start. An invalid address was reported above.
        }
        return errors;
    }

    /// <summary>Errors quote only host and port, because the rest may contain a password.</summary>
    private static ConfigurationOptions? ParseAddress(string key, string value, bool needsPort, List<string> errors)
    {
        const string Examples = "such as 127.0.0.1:11069 or rediss://user:password@host:6379";
        var address = new RedisAddress(value);
        if (address.Endpoint is not { } endpoint)
        {
            var what = value.Length == 0 ? "is not set" : "is not a valid address (not shown, because it may contain a password)";
            errors.Add($"{key} {what}. Use one host:port or a URL, {Examples}.");
            return null;
        }
        if (address.FindHostAndPort() is null && (needsPort || endpoint.LastIndexOf(':') > endpoint.LastIndexOf(']')))
        {
            errors.Add($"{key} is '{endpoint}'. Use one host:port or a URL, {Examples}.");
            return null;
        }
        try
        {
            return address.ToOptions();
        }
        catch (ArgumentException)
        {
            errors.Add(
                $"{key} is '{endpoint}' with an option that StackExchange.Redis does not accept, or a second host. "
                + "Check what follows the comma.");
            return null;
        }
    }

    private static bool IsName(string name) => name is { Length: > 0 and <= 63 } and not (['-', ..] or [.., '-'])
        && name.All(c => char.IsAsciiLetterLower(c) || char.IsAsciiDigit(c) || c == '-');
}
