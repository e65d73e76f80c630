using System.Collections.Immutable;
using System.Text.RegularExpressions;
using k8s.Exceptions;

namespace DemoApp.Kubernetes.Discovery;

/// <summary>
/// Completes entries of the section <c>Clusters</c> with the rec and the database in their contexts. It overwrites no setting.
/// </summary>
internal static partial class ClusterDiscovery
{
    private const int MaxNameLength = 40;

    /// <returns>One message for each entry that could not be completed.</returns>
    public static async Task<List<string>> CompleteAsync(IReadOnlyList<IConfigurationSection> entries, CancellationToken ct)
    {
        var listings = entries.Select(entry => ListAsync(ClusterConfig.From(entry) with { Name = Describe(entry) }, ct)).ToList();
        List<string> errors = [];
        foreach (var (entry, listing) in entries.Zip(listings))
        {
            try
            {
                var (recs, databases) = await listing;
                if ((ChooseRec(entry, recs) ?? ChooseDatabase(entry, databases)) is { } error)
                {
                    errors.Add(error);
                }
            }
            catch (ApiAnswerException e)
            {
                errors.Add($"{e.Message.TrimEnd('.')}. DemoApp needs this to work: {ClusterConfig.From(entry).Kubectl} get rec");
            }
            catch (Exception e) when (e is KubeConfigException or HttpRequestException)
            {
                errors.Add($"{Describe(entry)} cannot be used: {e.Message}.");
            }
        }

        ChooseNames(entries);
        return errors;
    }

    /// <returns>The error, or null once the entry names its rec.</returns>
    internal static string? ChooseRec(IConfigurationSection entry, ImmutableArray<FoundRec> recs)
    {
        var space = ClusterConfig.From(entry).Namespace;
        var names = recs.Where(rec => rec.Namespace == space).Select(rec => rec.Name).ToList();
        if (names.Count == 0)
        {
            var elsewhere = recs.IsEmpty ? "" : $" Found {string.Join(", ", recs)}.";
            return $"{Describe(entry)} has no RedisEnterpriseCluster in namespace {space}.{elsewhere} "
                + $"Set --namespace or {entry.Path}:Namespace, or use --redis for a plain Redis.";
        }

        var wanted = Get(entry, "Rec") ?? names.Find(name => names.Count == 1 || name == entry["Name"]);
        if (wanted is null || !names.Contains(wanted))
        {
            var problem = wanted is null ? "several RedisEnterpriseClusters" : $"no RedisEnterpriseCluster named {wanted}";
            return $"{Describe(entry)} has {problem} in namespace {space}. Found {string.Join(", ", names)}. "
                + $"Choose with --{entry.Path}:Rec={names[0]}.";
        }

        entry["Rec"] = wanted;
        return null;
    }

    /// <returns>The error, or null once the entry names its database.</returns>
    internal static string? ChooseDatabase(IConfigurationSection entry, ImmutableArray<FoundDatabase> databases)
    {
        var space = ClusterConfig.From(entry).Namespace;
        var wanted = Get(entry, "Database") ?? Get(entry, "Redb");
        if (wanted is null && databases.IsEmpty)
        {
            return $"{Describe(entry)} has no database in namespace {space}: no REDB, REAADB or database Service is visible. "
                + $"Create a database, or name it with --{entry.Path}:Database=NAME.";
        }
        if (wanted is null && databases.Length > 1)
        {
            return $"{Describe(entry)} has several databases in namespace {space}. "
                + $"Found {string.Join(", ", databases.Select(database => database.Name))}. "
                + $"Choose with --{entry.Path}:Database={databases[0].Name}.";
        }

        // A name that was not found may still be right, because the account may not be permitted to list Services.
        var name = entry["Database"] = wanted ?? databases[0].Name;
        if (databases.Contains(new(name, HasResource: true)))
        {
            entry["Redb"] ??= name;
        }
        return null;
    }

    /// <summary>
    /// Names the clusters after their recs. If those names collide, it uses the contexts, and as the last resort numbers.
    /// </summary>
    internal static void ChooseNames(IReadOnlyList<IConfigurationSection> entries)
    {
        Func<IConfigurationSection, string>[] schemes =
            [entry => ToName(entry["Rec"]), entry => ToName(entry["Context"]), entry => $"cluster-{entry.Key}"];
        foreach (var scheme in schemes)
        {
            var names = entries.Select(entry => Get(entry, "Name") ?? scheme(entry)).ToList();
            if (!names.Contains("") && names.Distinct().Count() == names.Count)
            {
                foreach (var (entry, name) in entries.Zip(names))
                {
                    entry["Name"] = name;
                }
                return;
            }
        }
    }

    private static async Task<(ImmutableArray<FoundRec>, ImmutableArray<FoundDatabase>)> ListAsync(
        ClusterConfig config, CancellationToken ct)
    {
        using var client = new ClusterClient(config);
        // A sign-in may take longer than a call's timeout.
        await client.Current.WaitForTokenAsync(ct);
        var resources = new RedisResources(new(config, client, TimeProvider.System));
        return (await resources.ListRecsAsync(ct), await resources.ListDatabasesAsync(ct));
    }

    /// <summary>Keeps the end, because the contexts of EKS and GKE end with the cluster's name.</summary>
    private static string ToName(string? text)
    {
        var name = NotInName().Replace((text ?? "").Split('/')[^1].ToLowerInvariant(), "-");
        return name[Math.Max(0, name.Length - MaxNameLength)..].Trim('-');
    }

    private static string Describe(IConfigurationSection entry) => Get(entry, "Context") is { } name ? $"Context {name}" : entry.Path;

    private static string? Get(IConfigurationSection entry, string key) => string.IsNullOrWhiteSpace(entry[key]) ? null : entry[key];

    [GeneratedRegex("[^a-z0-9]+")]
    private static partial Regex NotInName();
}
