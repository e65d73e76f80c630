using DemoApp.Kubernetes.Chaos;

namespace DemoApp.Features.Operations.Model;

/// <summary>
/// The objects that a reset may remove, read just before it is planned. The watches do not cover all of them, and may lag behind. A
/// cluster that was not read has no entry.
/// </summary>
/// <param name="Federation">For each cluster, the dry run of each step that removes the federation.</param>
internal sealed record Inventory(
    ImmutableDictionary<string, ImmutableArray<ChaosObject>> Experiments, ImmutableDictionary<string, StepProgress?[]> Federation)
{
    public static Inventory Empty { get; } = new([], []);

    /// <summary>Null unless a reset can restore the lab's objects.</summary>
    public LabInventory? Lab { get; init; }
}
