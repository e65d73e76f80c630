using System.Collections.Immutable;
using Microsoft.Extensions.Configuration;

namespace DemoApp.Redis;

/// <summary>The section <c>Clusters</c> → its sites. Adds each mistake to the list.</summary>
internal static class SitesReader
{
    public static ImmutableArray<SiteConfig> Read(IConfigurationSection section, List<string> mistakes)
    {
        var sites = ImmutableArray.CreateBuilder<SiteConfig>();
        foreach (var entry in section.GetChildren())
        {
            var redb = Blank(entry["Redb"]);
            var site = new SiteConfig(
                entry["Name"] ?? "", Blank(entry["Testdb"]) ?? (redb is null ? "" : $"{redb}.{Blank(entry["Namespace"]) ?? "redis"}.svc"),
                Blank(entry["Federated"]), Blank(entry["ShopUrl"]), AccessReader.Files(entry), redb);
            if (!IsName(site.Name))
            {
                mistakes.Add($"{entry.Path}:Name is '{site.Name}'. Use the cluster's Kubernetes name: up to 63 of a-z, 0-9 and '-'.");
            }
            else if (sites.Any(other => other.Name == site.Name))
            {
                mistakes.Add($"{entry.Path}:Name '{site.Name}' is used twice. Each cluster needs its own name.");
            }
            if (redb is not null && !IsName(redb))
            {
                mistakes.Add($"{entry.Path}:Redb is '{redb}'. Use the name of a RedisEnterpriseDatabase: up to 63 of a-z, 0-9 and '-'.");
            }
            AccessReader.Check(entry, site, mistakes);
            if (site.ShopUrl is { } url && !(Uri.TryCreate(url, UriKind.Absolute, out var uri) && uri.Scheme is "http" or "https"))
            {
                mistakes.Add($"{entry.Path}:ShopUrl is '{url}'. Use an address such as http://shop-b.example, or leave it empty.");
            }
            sites.Add(site);
        }
        if (sites.Count == 0)
        {
            mistakes.Add("Clusters is empty. Name at least one cluster, with Clusters:0:Name and Clusters:0:Testdb (host:port).");
        }
        return sites.ToImmutable();
    }

    private static bool IsName(string name) =>
        name.Length is > 0 and <= 63 && name.All(c => c is (>= 'a' and <= 'z') or (>= '0' and <= '9') or '-') && name[0] != '-'
            && name[^1] != '-';

    private static string? Blank(string? text) => string.IsNullOrWhiteSpace(text) ? null : text;
}
