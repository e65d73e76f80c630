using DemoApp.Features.Operations.Kinds.Federations;
using DemoApp.Features.Operations.Model;

namespace DemoApp.Features.Operations.Kinds.Labs;

/// <summary>Words the plan of the lab's reset.</summary>
internal static class LabResetPlan
{
    /// <summary>The same for every incident, so that it gives no cause away.</summary>
    public static ImmutableArray<PlanLine> DuringDrill { get; } =
    [
        "Ends the drill, which counts as giving up.",
        "Takes back its fault, and deletes the objects that were created during the drill.",
        "Brings the lab's own objects back to their first state. The shop keeps its data.",
    ];

    /// <summary>Leaves out what the plan of the usual steps says. They do not remove a label that no federated Service goes with.</summary>
    public static ImmutableArray<LabChange> ListChanges(LabInventory lab, bool isPlanned, ObservedState world)
    {
        return [.. lab.Changes.Where(change => !change.IsPartOfOutage || (isPlanned ? IsStrayLabel(change) : !IsDeletion(change)))];

        bool IsStrayLabel(LabChange change) =>
            change is { Action: LabAction.Update, Resource: "services" }
            && !FederationRemoval.HasWork(world.Cluster(change.Cluster), world);

        static bool IsDeletion(LabChange change) => change.Action == LabAction.Delete;
    }

    public static ImmutableArray<PlanLine> Describe(
        LabInventory lab, ImmutableArray<LabChange> changes, bool isPlanned, ObservedState world)
    {
        var restored = LabWording.List(changes.Where(change => change.Action is LabAction.Create or LabAction.Update), world);
        var deleted = LabWording.List(changes.Where(change => change.Action == LabAction.Delete), world);
        var kept = LabWording.List(changes.Where(change => change.Action == LabAction.Keep), world);
        PlanLine[] work =
        [
            .. PlanLine.If(lab.HasDrill, "Takes back the last drill, and may delete the objects that were created since it began."),
            .. PlanLine.If(restored.Length > 0, $"Restores {Wording.List(restored)}."),
            .. PlanLine.If(deleted.Length > 0, PlanLine.Warning($"deletes {Wording.List(deleted)}.")),
            .. PlanLine.If(
                !lab.BrokenKeys.IsEmpty, PlanLine.Warning($"deletes {Wording.List(LabWording.ListBrokenKeys(lab.BrokenKeys))}.")),
            .. MemoryCleanup.Plan([.. lab.FullOfShopData.Select(world.Cluster)], world),
            .. isPlanned ? ResetKind.DescribeSteps(ResetKind.Request, world) : DescribeUnplanned(lab, world),
        ];
        return
        [
            .. work.Length > 0 ? work : [ResetKind.DescribeNoWork(world)],
            .. PlanLine.If(kept.Length > 0 && !lab.HasDrill, $"Left unchanged: {Wording.List(kept)}."),
        ];
    }

    public static OperationRisk OtherKeysRisk(LabInventory lab, ObservedState world) => new(
        "Database full", lab.FullOfOtherKeys[0],
        $"{Wording.Database([.. lab.FullOfOtherKeys.Select(world.Cluster)], world)} is out of memory, mostly with keys that are not the "
            + "shop's. The reset deletes all of those keys for good.",
        "delete them");

    public static OperationRisk LargestObjectsRisk(LabInventory lab, ObservedState world) => new(
        "API server full", lab.Changes.First(change => change.FillsMemory).Cluster,
        $"{LabWording.DescribeFullApiServers(lab.Changes, world)} The reset deletes the largest of them for good, until a quarter is free.",
        "delete them");

    private static PlanLine[] DescribeUnplanned(LabInventory lab, ObservedState world) =>
    [
        .. ResetKind.DescribeCancellations(world),
        .. PlanLine.If(!lab.FullOfOtherKeys.IsEmpty, "Deletes the keys that are not the shop's, to free memory."),
        "Deletes any faults, recovers a database that is still down, and takes back a failover."
            + (lab.FullOfShopData.IsEmpty ? " The shop keeps its data." : ""),
    ];
}
