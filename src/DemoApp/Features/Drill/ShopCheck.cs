using DemoApp.Features.Operations.Model;

namespace DemoApp.Features.Drill;

/// <summary>What one check saw of a cluster's shop.</summary>
/// <param name="HasPod">The lab's shop would serve without its pod, but a real one would not. Null if it is not known.</param>
/// <param name="Latency">The round trip of a test write; null if it failed.</param>
/// <param name="Replicates">Whether every responding database has the previous test write; null if there was none to look for.</param>
internal sealed record ShopCheck(string Cluster, bool? HasPod, TimeSpan? Latency, bool? Replicates)
{
    public const string Works = "the shop works";

    /// <summary>A busy machine delays all shops alike, but the slow incident adds 200 ms to only one of them.</summary>
    private static readonly TimeSpan MaxLag = TimeSpan.FromMilliseconds(150);

    /// <summary>What the machine needs for a write now, as the fastest shop in the same check shows.</summary>
    public TimeSpan UsualLatency { get; init; }

    /// <summary>The clusters whose database responds. The check looked for the write only there.</summary>
    public required ImmutableArray<string> Databases { get; init; }

    /// <summary>Whether customers are served, if only slowly.</summary>
    public bool IsUp => HasPod != false && Latency is not null;

    public ImmutableArray<Condition> Conditions =>
    [
        new(Cluster, "pod", HasPod, HasPod switch
        {
            true => "the shop has a pod",
            false => "the shop has no pod",
            null => "Kubernetes does not answer",
        }),
        new(Cluster, "write", Latency is not null && !IsSlow, Latency switch
        {
            null => "the shop fails",
            _ when IsSlow => "the shop is slow",
            _ => "the shop writes",
        }),
        new(Cluster, "replication", Replicates, Replicates switch
        {
            true when Databases.Length < 2 => "no second database to check",
            true => $"the write reaches {Wording.List(Databases.Remove(Cluster))}",
            false => "the write does not replicate",
            null => "no write to replicate",
        }),
    ];

    /// <summary>Names the first symptom, for the timeline.</summary>
    public string Summary => Conditions.FirstOrDefault(condition => condition.Met != true)?.Text ?? Works;

    private bool IsSlow => Latency - UsualLatency > MaxLag;
}

/// <summary>One of the things that a shop has to do for the drill to be solved. It names a symptom, never the cause.</summary>
/// <param name="Cluster">The shop's cluster.</param>
/// <param name="Name">pod, write or replication.</param>
/// <param name="Met">Null if it could not be checked.</param>
/// <param name="Text">What the check saw, for people.</param>
internal sealed record Condition(string Cluster, string Name, bool? Met, string Text);
