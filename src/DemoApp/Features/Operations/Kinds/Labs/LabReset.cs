using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations.Kinds.Labs;

/// <summary>
/// Drafts the lab's reset. One last step, <see cref="LabResetAction"/>, does all its work. The usual steps before it are a forecast, which
/// gives the plan its kubectl lines and the console its rows.
/// </summary>
internal static class LabReset
{
    private const string StepId = "restore-lab";
    private const string StepName = "restore the lab's objects";

    public static bool IsPartOf(Operation operation) =>
        operation.Steps is [.., { Id: { } id }] && id == $"{operation.Clusters[0]}/{StepId}";

    /// <returns>Null unless the lab can be restored.</returns>
    public static async Task<LabInventory?> InspectAsync(ObservedStates states, CancellationToken ct)
    {
        if (states.Lab is not { IsStarted: true } lab)
        {
            return null;
        }

        var world = states.Current;
        var brokenKeys = await Task.WhenAll(world.Names.Where(world.Answers).Select(cluster => lab.FindBrokenKeysAsync(cluster, ct)));
        var full = await Task.WhenAll(
            lab.FullClusters.Select(async cluster => (Cluster: cluster, Filler: await lab.FindFillerAsync(cluster, ct))));
        var clusters = full.ToLookup(database => database.Filler, database => database.Cluster);
        return new(
            lab.Compare(), lab.Drill != DrillRemains.None, [.. brokenKeys.SelectMany(keys => keys).Distinct()],
            [.. clusters[MemoryFiller.ShopData]], [.. clusters[MemoryFiller.OtherKeys]]);
    }

    /// <summary>Returns the draft of the lab's reset; the usual one if the lab cannot be restored.</summary>
    public static OperationDraft Extend(OperationDraft usual, ResetRequest request, ObservedState world)
    {
        if (request.Decisions is { } stored)
        {
            var restoresLab = stored.ContainsKey(LabResetDecision.RestoreLab);
            return restoresLab ? usual with { Steps = ListSteps(usual, stored, world, isIdle: false) } : usual;
        }
        if (world.Inventory.Lab is not { } lab)
        {
            return usual;
        }

        var isDrilling = world.Running.Any(operation => operation.Subject == OperationSubject.Drill);
        var isPlanned = !isDrilling && CanPlanUsualSteps(lab, world);
        var decisions = usual.Decisions.Add(LabResetDecision.RestoreLab, "");
        if (!isPlanned)
        {
            decisions = decisions.Add(LabResetDecision.Unplanned, "");
        }

        // The reset starts only once its risks are confirmed, so each risk comes with the permission to delete.
        var risks = usual.Risks;
        if (!isDrilling && !lab.FullOfOtherKeys.IsEmpty)
        {
            risks = risks.Add(LabResetPlan.OtherKeysRisk(lab, world));
            decisions = decisions.Add(LabResetDecision.DeleteOtherKeys, "");
        }

        // A story or a lesson cannot ask, and needs no room, because DemoApp's own writes may exceed the limit.
        if (!isDrilling && !request.IsUnattended && lab.Changes.Any(change => change.FillsMemory))
        {
            risks = risks.Add(LabResetPlan.LargestObjectsRisk(lab, world));
            decisions = decisions.Add(LabResetDecision.DeleteLargestObjects, "");
            lab = lab with { Changes = [.. lab.Changes.Select(DeleteIfItFillsMemory)] };
        }

        var changes = isDrilling ? [] : LabResetPlan.ListChanges(lab, isPlanned, world);
        var isIdle = isPlanned && changes.All(change => change.Action == LabAction.Keep);
        return usual with
        {
            Steps = ListSteps(usual, decisions, world, isIdle),
            Plan = isDrilling ? LabResetPlan.DuringDrill : LabResetPlan.Describe(lab, changes, isPlanned, world),
            Risks = risks,
            Decisions = decisions,
            Starts = [.. isPlanned ? [] : usual.Steps.Where(_ => !isDrilling), .. ListWrites(changes)],
        };
    }

    private static LabChange DeleteIfItFillsMemory(LabChange change) =>
        change.FillsMemory ? change with { Action = LabAction.Delete } : change;

    /// <summary>A database may be down or full only because of an edit. What it needs shows once that is taken back.</summary>
    private static bool CanPlanUsualSteps(LabInventory lab, ObservedState world)
    {
        var isFull = world.Names.Any(world.IsOutOfMemory) || !lab.FullOfShopData.IsEmpty || !lab.FullOfOtherKeys.IsEmpty;
        if (lab.HasDrill || isFull || !lab.BrokenKeys.IsEmpty)
        {
            return false;
        }

        // The usual steps would say that they leave such a rec as it is.
        var servesInError = world.Clusters.Any(cluster => NodeLoss.IsInError(cluster) && world.Answers(cluster.Name));
        if (servesInError || world.Clusters.Any(cluster => cluster.Rec?.SpecStatus == "Invalid"))
        {
            return false;
        }

        var isEdited = lab.Changes.Any(change => change is { Action: not LabAction.Keep, IsPartOfOutage: false });
        return !isEdited || world.Clusters.All(world.IsAvailable);
    }

    private static ImmutableArray<OperationStep> ListSteps(
        OperationDraft usual, ImmutableDictionary<string, string> decisions, ObservedState world, bool isIdle)
    {
        var isPlanned = !decisions.ContainsKey(LabResetDecision.Unplanned);
        var restore = new OperationStep(world.Clusters[0].Name, StepId, StepName)
        {
            IsIdle = isIdle,
            IsConditional = true,
            Act = (context, ct) => new LabResetAction(context, decisions).RunAsync(ct),
        };
        return isPlanned ? [.. usual.Steps.Select(step => step with { IsForecast = true }), restore] : [restore];
    }

    /// <summary>The lab writes with its own rights, so these steps only tell the plan what is written in each cluster.</summary>
    private static IEnumerable<OperationStep> ListWrites(ImmutableArray<LabChange> changes) =>
        from change in changes
        where change.Action != LabAction.Keep
        let write = change.Action switch
        {
            LabAction.Create => new AccessNeed("create", "", change.Resource),
            LabAction.Update => new AccessNeed("update", "", change.Resource, change.Name),
            _ => new AccessNeed("delete", "", change.Resource, change.Name),
        }
        select new OperationStep(change.Cluster, StepId, StepName) { Writes = [write] };
}
