using System.Text.Json;
using DemoApp.Features.Operations.Model;
using DemoApp.Platform.Errors;

namespace DemoApp.Features.Operations.Kinds.Labs;

/// <summary>Brings the lab to its first state with a <see cref="RestoreLoop"/>, and collects what the result names.</summary>
/// <param name="decisions">Has each <see cref="LabResetDecision"/> of the draft as a key.</param>
internal sealed class LabResetAction(StepContext context, ImmutableDictionary<string, string> decisions)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);

    private readonly IResettableLab lab = context.Get<IResettableLab>();
    private readonly ObservedStates states = context.Get<ObservedStates>();
    private readonly TimeProvider time = context.Get<TimeProvider>();
    private readonly List<LabChange> changes = [];
    private readonly HashSet<string> brokenKeys = [];
    private ImmutableArray<LabChange> kept = [];
    private bool hasRestoredDrill;
    private long otherKeys;

    public async Task<StepProgress> RunAsync(CancellationToken ct)
    {
        await WaitForDrillAsync(ct);
        var rows = new ForecastRows(context);
        var loop = new RestoreLoop(states, context.Get<OperationOptions>(), time)
        {
            ReportWait = context.Progress,
            ReportStep = rows.Report,
        };
        StepProgress end;
        try
        {
            end = await loop.RunAsync(RestoreObjectsAsync, ct);
        }
        catch (OperationCanceledException) when (ct.IsCancellationRequested)
        {
            // The engine words a timeout or a cancellation, and its result must still name what is already deleted.
            rows.SetFactsOfLastStep(CollectFacts());
            throw;
        }
        catch (Exception e)
        {
            end = StepProgress.Failed(ErrorText.From(e));
        }

        rows.SkipUnfinished();
        if (!end.HasFailed)
        {
            // A reset is unplanned only if something was wrong, which a round or the controllers have mended.
            var hasChanged = IsDecided(LabResetDecision.Unplanned) || changes.Count > 0 || brokenKeys.Count > 0 || otherKeys > 0;
            end = hasChanged ? StepProgress.Done("restored") : StepProgress.Skipped("nothing differs");
        }

        return end with { Facts = CollectFacts().AddRange(end.Facts ?? []) };
    }

    private bool IsDecided(string decision) => decisions.ContainsKey(decision);

    /// <summary>A drill goes back to its checkpoint first, which deletes what was created during it.</summary>
    private async Task WaitForDrillAsync(CancellationToken ct)
    {
        var hadDrill = lab.Drill != DrillRemains.None;
        while (!lab.IsStarted || lab.Drill == DrillRemains.Restoring)
        {
            context.Progress(lab.IsStarted ? "taking back the drill" : "waiting for the lab's start");
            await Task.Delay(PollInterval, time, ct);
        }

        hasRestoredDrill = hadDrill && lab.Drill == DrillRemains.None;
    }

    /// <inheritdoc cref="RestoreObjects"/>
    private async Task<StepProgress> RestoreObjectsAsync(bool isRoundDue, CancellationToken ct)
    {
        // A round takes the outage back in an order that keeps the shops serving, so that is left to it.
        var pass = await lab.RestoreAsync(keepsOutage: isRoundDue, freesMemory: IsDecided(LabResetDecision.DeleteLargestObjects), ct);
        changes.AddRange(pass.Changes.Where(change => change.Action != LabAction.Keep));
        kept = [.. pass.Changes.Where(change => change.Action == LabAction.Keep)];
        if ((pass.Pending ?? FindUnseenRec()) is { } pending)
        {
            return StepProgress.Waits(pending);
        }

        var data = await RepairDataAsync(ct);
        if (data.State != ProgressState.Done || isRoundDue)
        {
            return data;
        }

        return (pass.Unready ?? FindUnsettledCluster()) is { } unready ? StepProgress.Waits(unready) : StepProgress.Done(null);
    }

    /// <summary>Steps that are drafted before the watch shows a new rec would take the cluster for one that cannot be recovered.</summary>
    private string? FindUnseenRec() =>
        states.Current.Clusters.FirstOrDefault(cluster => cluster.Rec is null) is { } cluster ? $"the rec in {cluster.Name}" : null;

    private string? FindUnsettledCluster() => states.Current.DiagnoseAll().FirstOrDefault(cluster => !cluster.IsSettled)?.Facts.Name;

    /// <returns>Done if no key has a wrong type, and no database is full of other keys than the shop's.</returns>
    private async Task<StepProgress> RepairDataAsync(CancellationToken ct)
    {
        var world = states.Current;
        foreach (var cluster in world.Names.Where(world.Answers))
        {
            brokenKeys.UnionWith(await lab.DeleteBrokenKeysAsync(cluster, ct));
            if (!lab.FullClusters.Contains(cluster))
            {
                continue;
            }

            // A round deletes the shop's data in a full database, so it must be known first that this is what fills it.
            var database = Wording.Database(world.Cluster(cluster));
            switch (await lab.FindFillerAsync(cluster, ct))
            {
                case MemoryFiller.Unknown:
                    return StepProgress.Waits(database);
                case MemoryFiller.OtherKeys when IsDecided(LabResetDecision.DeleteOtherKeys):
                    otherKeys += await lab.DeleteOtherKeysAsync(cluster, ct) ?? 0;
                    return StepProgress.Waits($"free memory of {database}");
                case MemoryFiller.OtherKeys:
                    var reason = $"{database} is out of memory, mostly with keys that are not the shop's. "
                        + "Reset again, and confirm that they may be deleted";
                    return StepProgress.Failed(reason) with { Facts = StepFacts.Blocked.Of(true) };
            }
        }

        return StepProgress.Done(null);
    }

    private ImmutableDictionary<string, JsonElement> CollectFacts()
    {
        var world = states.Current;
        var restored = LabWording.List(changes.Where(change => change.Action != LabAction.Delete), world);
        List<string> deleted =
        [
            .. LabWording.List(changes.Where(change => change.Action == LabAction.Delete), world),
            .. LabWording.ListBrokenKeys(brokenKeys),
        ];
        if (otherKeys > 0)
        {
            deleted.Add(otherKeys == 1 ? "1 key that was not the shop's" : $"{otherKeys} keys that were not the shop's");
        }

        var full = LabWording.DescribeFullApiServers(kept, world);
        ImmutableDictionary<string, JsonElement>[] facts =
        [
            hasRestoredDrill ? LabResetFacts.DrillRestored.Of(true) : [],
            restored.Length > 0 ? LabResetFacts.Restored.Of(restored) : [],
            deleted.Count > 0 ? LabResetFacts.Deleted.Of([.. deleted]) : [],
            kept.IsEmpty ? [] : StepFacts.LeftUnchanged.Of(Wording.List(LabWording.List(kept, world))),
            full is null ? [] : StepFacts.Warning.Of($"{full} Reset again, and confirm that the largest may be deleted"),
        ];
        return facts.SelectMany(fact => fact).ToImmutableDictionary();
    }
}
