using DemoApp.Features.Operations.Model;

namespace DemoApp.Features.Operations.Kinds.Labs;

/// <summary>Builds the phrases that the plan and the result of the lab's reset share.</summary>
internal static class LabWording
{
    private const int MaxPhrases = 8;

    /// <summary>Returns phrases such as "the rec a (spec.nodes)". The last one counts the objects that are too many to name.</summary>
    public static string[] List(IEnumerable<LabChange> changes, ObservedState world)
    {
        var phrases = changes.DistinctBy(change => (change.Cluster, change.Description))
            .GroupBy(change => (change.Description, Detail: change.Action == LabAction.Create ? "missing" : change.Detail))
            .Select(same => Describe(same.Key.Description, same.Key.Detail, [.. same]))
            .ToArray();
        return Shorten(phrases, "objects");

        string Describe(string what, string? detail, LabChange[] same)
        {
            // A rec has the name of its cluster.
            var place = same is [var only] && only.Name == only.Cluster
                ? "" : $" in {Wording.Clusters(same.Select(change => world.Cluster(change.Cluster)), world)}";
            return what + place + (detail is null ? "" : $" ({detail})");
        }
    }

    public static string[] ListBrokenKeys(IEnumerable<string> keys) =>
        Shorten([.. keys.Select(key => $"the shop's key {key} (it holds another type)")], "such keys");

    /// <returns>A sentence; null if none of the objects fills an API server.</returns>
    public static string? DescribeFullApiServers(IEnumerable<LabChange> changes, ObservedState world)
    {
        var full = world.Clusters.Where(cluster => changes.Any(change => change.FillsMemory && change.Cluster == cluster.Name)).ToArray();
        return full is [] ? null : $"Your own objects fill the API server's memory in {Wording.Clusters(full, world)}.";
    }

    private static string[] Shorten(string[] phrases, string noun) =>
        phrases.Length <= MaxPhrases ? phrases : [.. phrases[..(MaxPhrases - 1)], $"{phrases.Length - MaxPhrases + 1} more {noun}"];
}
