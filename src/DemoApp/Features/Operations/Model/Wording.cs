using System.Globalization;
using DemoApp.Kubernetes;
using DemoApp.Platform.Settings;

namespace DemoApp.Features.Operations.Model;

/// <summary>Builds the phrases that plans, refusals and results share.</summary>
internal static class Wording
{
    /// <summary>Returns "a", "a and b" or "a, b and c".</summary>
    public static string List(IEnumerable<string> names) => names.ToArray() switch
    {
        [.. var others, var last] when others.Length > 0 => $"{string.Join(", ", others)} and {last}",
        var all => string.Concat(all),
    };

    /// <summary>Lists the clusters, or returns "both clusters" or "all 6 clusters" if none is left out.</summary>
    public static string Clusters(IEnumerable<ClusterSnapshot> clusters, ObservedState world) => clusters.ToArray() switch
    {
        { Length: var count } when count > 1 && count == world.Clusters.Length => count == 2 ? "both clusters" : $"all {count} clusters",
        var some => List(some.Select(cluster => cluster.Name)),
    };

    /// <summary>Returns "testdb in a".</summary>
    public static string Database(ClusterSnapshot cluster) => $"{cluster.Database} in {cluster.Name}";

    /// <summary>Returns "testdb in a and b".</summary>
    public static string Database(IReadOnlyCollection<ClusterSnapshot> clusters, ObservedState world) =>
        $"{DatabaseName(clusters)} in {Clusters(clusters, world)}";

    /// <summary>Returns "testdb", or "east/west" if the clusters name their databases differently.</summary>
    public static string DatabaseName(IEnumerable<ClusterSnapshot> clusters) =>
        string.Join('/', clusters.Select(cluster => cluster.Database).Distinct());

    /// <summary>Returns "The shop in a switches" or "The shops in a and b switch".</summary>
    public static string Shops(IReadOnlyCollection<ClusterSnapshot> clusters, ObservedState world, string singular, string plural) =>
        clusters.Count == 1 ? $"The shop in {Clusters(clusters, world)} {singular}" : $"The shops in {Clusters(clusters, world)} {plural}";

    /// <summary>Formats a measured time: "0.4 s", "42 s" or "2 min 5 s".</summary>
    public static string Elapsed(double seconds) => seconds switch
    {
        < 9.95 => string.Create(CultureInfo.InvariantCulture, $"{seconds:0.#} s"),
        _ => DurationText.ForPeople((long)Math.Round(seconds)),
    };

    /// <summary>Returns "3 min" for whole minutes, and otherwise "90 s".</summary>
    public static string Duration(TimeSpan time) => time.TotalMinutes >= 1 && time.Seconds == 0
        ? string.Create(CultureInfo.InvariantCulture, $"{time.TotalMinutes:0} min")
        : string.Create(CultureInfo.InvariantCulture, $"{time.TotalSeconds:0.#} s");
}
