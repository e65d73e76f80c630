using System.Collections.Immutable;
using System.Text.Json;
using DemoApp.Features.Operations.Engine;
using DemoApp.Features.Operations.Model;

namespace DemoApp.Features.Operations.Kinds.Labs;

/// <summary>
/// Brings the lab to its first state, whatever people do to it meanwhile. It restores the objects, runs a <em>round</em> of a reset's usual
/// steps, and repeats both until nothing differs. A write of somebody else ends a round, because its steps may then wait in vain.
/// </summary>
/// <param name="hasPlannedRound">Whether the operation's other steps are the first round.</param>
internal sealed class LabResetRun(StepContext context, bool hasPlannedRound, bool mayDeleteOtherKeys)
{
    private const int MaxFailedRounds = 3;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>A round may fail only because the watches do not show a restored object yet.</summary>
    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromSeconds(2);

    private readonly IResettableLab lab = context.Get<IResettableLab>();
    private readonly ObservedStates states = context.Get<ObservedStates>();
    private readonly TimeProvider time = context.Get<TimeProvider>();
    private readonly List<LabChange> changes = [];
    private readonly HashSet<string> brokenKeys = [];
    private readonly List<string> failures = [];
    private ImmutableArray<LabChange> kept = [];
    private int rounds;
    private bool hasRestoredDrill;
    private bool hasRoundWritten;
    private long otherKeys;
    private long lastRoundAt;

    /// <summary>How long the controllers may take without a round. A rec's start takes a fifth of it.</summary>
    private TimeSpan WaitLimit => context.Get<OperationOptions>().Deadline / 2;

    /// <summary>
    /// Other operations do not count. A break whose program has died stays active until it is adopted, which takes the Leases that this
    /// reset holds.
    /// </summary>
    private bool HasDrift => !StateDrift.Of(states.Current with { AllOperations = [] }).IsEmpty;

    public async Task<StepProgress> RunAsync(CancellationToken ct)
    {
        await WaitForDrillAsync(ct);
        lastRoundAt = time.GetTimestamp();
        while (true)
        {
            var progress = await AdvanceAsync(ct);
            if (progress.Over)
            {
                return progress with { Facts = CollectFacts().AddRange(progress.Facts ?? []) };
            }

            if (progress.Detail is { } awaited)
            {
                context.Progress($"waiting for {awaited}");
                await Task.Delay(PollInterval, time, ct);
            }
        }
    }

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

    /// <returns>The step's end, or what it waits for. Without a detail, it goes on at once.</returns>
    private async Task<StepProgress> AdvanceAsync(CancellationToken ct)
    {
        var outsideWrite = lab.NextOutsideWrite;
        var needsRound = rounds == 0 || HasDrift;
        var pass = await lab.RestoreAsync(keepsOutage: needsRound, ct);
        changes.AddRange(pass.Changes.Where(change => change.Action != LabAction.Keep));
        kept = [.. pass.Changes.Where(change => change.Action == LabAction.Keep)];
        if ((pass.Pending ?? FindUnseenRec()) is { } pending)
        {
            return WaitFor(pending);
        }

        if (rounds == 0 && hasPlannedRound)
        {
            return await RunRoundAsync(context.RunOtherSteps, outsideWrite, ct);
        }

        if (await RepairDataAsync(ct) is { } obstacle)
        {
            return obstacle;
        }

        if (needsRound)
        {
            return await RunRoundAsync(RunNewStepsAsync, outsideWrite, ct);
        }

        if ((pass.Unready ?? FindUnsettledCluster()) is { } unready)
        {
            return WaitFor(unready);
        }

        if (outsideWrite.IsCancellationRequested)
        {
            return StepProgress.Waits();
        }

        // A reset has no planned round only if something was wrong, which the controllers may have mended.
        var hasChanged = !hasPlannedRound || hasRoundWritten || changes.Count > 0 || brokenKeys.Count > 0;
        return hasChanged ? StepProgress.Done("restored") : StepProgress.Skipped("nothing differs");
    }

    /// <summary>Steps that are drafted before the watch shows a new rec would take the cluster for one that cannot be recovered.</summary>
    private string? FindUnseenRec() =>
        states.Current.Clusters.FirstOrDefault(cluster => cluster.Rec is null) is { } cluster ? $"the rec in {cluster.Name}" : null;

    private string? FindUnsettledCluster() => states.Current.DiagnoseAll().FirstOrDefault(cluster => !cluster.IsSettled)?.Facts.Name;

    private StepProgress WaitFor(string what)
    {
        if (time.GetElapsedTime(lastRoundAt) > WaitLimit)
        {
            return StepProgress.Failed($"{what} is not back after {Wording.Duration(WaitLimit)}");
        }

        return StepProgress.Waits(what);
    }

    /// <returns>Why no round may run now; null if one may.</returns>
    private async Task<StepProgress?> RepairDataAsync(CancellationToken ct)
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
            switch (await lab.AreOtherKeysLargerAsync(cluster, ct))
            {
                case null:
                    return WaitFor(database);
                case true when mayDeleteOtherKeys:
                    otherKeys += await lab.DeleteOtherKeysAsync(cluster, ct) ?? 0;
                    return WaitFor($"free memory of {database}");
                case true:
                    var reason = $"{database} is out of memory, mostly with keys that are not the shop's. "
                        + "Reset again, and confirm that they may be deleted";
                    return StepProgress.Failed(reason) with { Facts = StepFacts.Blocked.Of(true) };
            }
        }

        return null;
    }

    private async Task<StepProgress> RunRoundAsync(
        Func<CancellationToken, Task<ImmutableArray<string>>> runSteps, CancellationToken outsideWrite, CancellationToken ct)
    {
        rounds++;
        using var round = CancellationTokenSource.CreateLinkedTokenSource(outsideWrite, ct);
        try
        {
            if (await runSteps(round.Token) is [var failure, ..])
            {
                failures.Add(failure);
                await Task.Delay(PauseAfterFailure, time, ct);
            }
        }
        catch (OperationCanceledException) when (round.IsCancellationRequested && !ct.IsCancellationRequested)
        {
            // The next pass sees what was written.
        }

        lastRoundAt = time.GetTimestamp();
        if (failures.Count >= MaxFailedRounds)
        {
            return StepProgress.Failed(failures[^1]);
        }

        return HasDrift ? StepProgress.Waits("the clusters") : StepProgress.Waits();
    }

    private async Task<ImmutableArray<string>> RunNewStepsAsync(CancellationToken ct)
    {
        ImmutableArray<OperationStep> steps;
        try
        {
            steps = await ResetKind.DraftUsualStepsAsync(states, ct);
        }
        catch (OperationRefusedException e)
        {
            return [e.Message];
        }

        return await new OperationRun(steps, [.. steps.Select(step => step.Pending)], again: false, states, Report, time).RunAsync(ct);

        void Report(int index, StepStatus status, StepProgress progress)
        {
            if (status == StepStatus.Running)
            {
                context.Progress(progress.Detail is { } detail ? $"{steps[index].Name} ({detail})" : steps[index].Name);
            }
            else if (status == StepStatus.Succeeded && steps[index].Act is not null)
            {
                hasRoundWritten = true;
            }
        }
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

        ImmutableDictionary<string, JsonElement>[] facts =
        [
            hasRestoredDrill ? LabResetFacts.DrillRestored.Of(true) : [],
            restored.Length > 0 ? LabResetFacts.Restored.Of(restored) : [],
            deleted.Count > 0 ? LabResetFacts.Deleted.Of([.. deleted]) : [],
            kept.IsEmpty ? [] : StepFacts.LeftUnchanged.Of(Wording.List(LabWording.List(kept, world))),
        ];
        return facts.SelectMany(fact => fact).ToImmutableDictionary();
    }
}
