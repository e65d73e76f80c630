using System.Collections.Immutable;
using System.Text.RegularExpressions;
using DemoApp.Kubernetes.Kubeconfigs;
using DemoApp.Platform.Targets;
using k8s.Exceptions;

namespace DemoApp.Kubernetes.Discovery;

/// <summary>
/// Completes entries of the section <c>Clusters</c> with the rec and the database in their contexts. It overwrites no setting.
/// </summary>
internal static partial class ClusterDiscovery
{
    private const int MaxNameLength = 40;

    /// <param name="errors">Gets one message for each entry that could not be completed.</param>
    public static async Task<ImmutableArray<ClusterSettings>> CompleteAsync(
        ImmutableArray<ClusterSettings> entries, List<string> errors, CancellationToken ct)
    {
        var listings = entries.Where(entry => entry.Discover == true)
            .ToDictionary(entry => entry, entry => ListAsync(ClusterConfig.From(entry) with { Name = Describe(entry) }, ct));
        foreach (var (entry, listing) in listings)
        {
            try
            {
                var (recs, databases) = await listing;
                if (ChooseRec(entry, recs, errors) is { } withRec && ChooseDatabase(withRec, databases, errors) is { } complete)
                {
                    entries = entries.Replace(entry, complete);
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

        return [.. ChooseNames(entries).Select(entry => entry with { ContextNamespace = ReadContextNamespace(entry) })];
    }

    /// <returns>The entry with its rec, or null after an error.</returns>
    internal static ClusterSettings? ChooseRec(ClusterSettings entry, ImmutableArray<FoundRec> recs, List<string> errors)
    {
        var space = entry.NamespaceOrDefault;
        var names = recs.Where(rec => rec.Namespace == space).Select(rec => rec.Name).ToList();
        if (names.Count == 0)
        {
            var elsewhere = recs.IsEmpty ? "" : $" Found {string.Join(", ", recs)}.";
            errors.Add($"{Describe(entry)} has no RedisEnterpriseCluster in namespace {space}.{elsewhere} "
                + $"Set --namespace or {entry.Section}:Namespace, or use --redis for a plain Redis.");
            return null;
        }

        var defaultRec = names.Count == 1 ? names[0] : names.Find(name => name == entry.Name);
        var wanted = entry.Rec ?? defaultRec;
        if (wanted is null || !names.Contains(wanted))
        {
            var problem = wanted is null ? "several RedisEnterpriseClusters" : $"no RedisEnterpriseCluster named {wanted}";
            errors.Add($"{Describe(entry)} has {problem} in namespace {space}. Found {string.Join(", ", names)}. "
                + $"Choose with --{entry.Section}:Rec={names[0]}.");
            return null;
        }

        return entry with { Rec = wanted };
    }

    /// <returns>The entry with its database, or null after an error.</returns>
    internal static ClusterSettings? ChooseDatabase(ClusterSettings entry, ImmutableArray<FoundDatabase> databases, List<string> errors)
    {
        var space = entry.NamespaceOrDefault;
        var wanted = entry.Database ?? entry.Redb;
        if (wanted is null && databases.IsEmpty)
        {
            errors.Add($"{Describe(entry)} has no database in namespace {space}: no REDB, REAADB or database Service is visible. "
                + $"Create a database, or name it with --{entry.Section}:Database=NAME.");
            return null;
        }

        if (wanted is null && databases.Length > 1)
        {
            errors.Add($"{Describe(entry)} has several databases in namespace {space}. "
                + $"Found {string.Join(", ", databases.Select(database => database.Name))}. "
                + $"Choose with --{entry.Section}:Database={databases[0].Name}.");
            return null;
        }

        // A name that was not found may still be right, because the account may not be permitted to list Services.
        var name = wanted ?? databases[0].Name;
        var foundRedb = databases.Contains(new(name, HasResource: true)) ? name : null;
        return entry with { Database = name, Redb = entry.Redb ?? foundRedb };
    }

    /// <summary>
    /// Names the clusters after their recs. If those names collide, it uses the contexts, and as the last resort numbers.
    /// </summary>
    internal static ImmutableArray<ClusterSettings> ChooseNames(ImmutableArray<ClusterSettings> entries)
    {
        Func<ClusterSettings, string>[] schemes =
        [
            entry => ToName(entry.Rec),
            entry => ToName(entry.Context),
            entry => $"cluster-{ConfigurationPath.GetSectionKey(entry.Section)}",
        ];
        foreach (var scheme in schemes)
        {
            var named = entries.Select(entry => NeedsName(entry) ? entry with { Name = scheme(entry) } : entry).ToList();
            var areUnique = named.DistinctBy(entry => entry.Name).Count() == named.Count;
            if (areUnique && named.All(entry => entry.Name != ""))
            {
                return [.. named];
            }
        }

        return entries;
    }

    private static bool NeedsName(ClusterSettings entry) => entry is { Discover: true, Name: null };

    private static string? ReadContextNamespace(ClusterSettings entry)
    {
        try
        {
            return KubeconfigFile.Read(entry.Kubeconfig, entry.Context).Namespace;
        }
        catch (KubeConfigException)
        {
            // The validation of the settings reports this.
            return null;
        }
    }

    private static async Task<(ImmutableArray<FoundRec>, ImmutableArray<FoundDatabase>)> ListAsync(
        ClusterConfig config, CancellationToken ct)
    {
        using var api = new ClusterApi(config, TimeProvider.System);
        // A sign-in may take longer than a call's timeout.
        await api.Client.Current.WaitForTokenAsync(ct);
        var resources = new RedisResources(api.Calls);
        return (await resources.ListRecsAsync(ct), await resources.ListDatabasesAsync(ct));
    }

    /// <summary>Keeps the end, because the contexts of EKS and GKE end with the cluster's name.</summary>
    private static string ToName(string? text)
    {
        var lastSegment = (text ?? "").Split('/')[^1];
        var name = NotInName().Replace(lastSegment.ToLowerInvariant(), "-");
        return name[Math.Max(0, name.Length - MaxNameLength)..].Trim('-');
    }

    private static string Describe(ClusterSettings entry) => entry.Context is { } name ? $"Context {name}" : entry.Section;

    [GeneratedRegex("[^a-z0-9]+")]
    private static partial Regex NotInName();
}
