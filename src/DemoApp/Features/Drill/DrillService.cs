using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Engine;
using DemoApp.Features.Operations.Model;

namespace DemoApp.Features.Drill;

/// <summary>What a learner can see of a drill and do in it.</summary>
internal sealed class DrillService(
    DrillStore store, DrillJudge judge, DrillRestore restore, OperationLog log, OperationEngine engine, ObservedStates states,
    DrillHints hints, TimeProvider time)
{
    public DrillView Current
    {
        get
        {
            var view = new DrillView(
                DrillStatus.None, states.IsLab,
                [.. Incidents.All.Select(one => new IncidentView(
                    one.Number, one.Title, store.Best.TryGetValue(one.Number, out var best) ? best : null))]);
            var (drill, running) = (store.Last, log.Current.FirstOrDefault(one => one is { Kind: DrillKind, IsRunning: true }));
            if (running is not null && running.Id != drill?.Id)
            {
                return view with { Id = running.Id, Status = DrillStatus.Preparing };
            }

            // A drill whose lab did not settle has no record.
            if (log.Current.FirstOrDefault(operation => operation.Kind is DrillKind) is { Status: OperationStatus.Failed } failed
                && failed.Id != drill?.Id)
            {
                return view with { Id = failed.Id, Status = DrillStatus.Failed, Error = failed.Result };
            }

            // Lab:Reset deletes the clusters, and with them the operation of an unfinished drill.
            return drill is null || (!drill.IsOver && log.Find(drill.Id) is null) ? view : Describe(drill, view);
        }
    }

    /// <exception cref="OperationRefusedException">No drill is running.</exception>
    public async Task<DrillView> TakeHintAsync(CancellationToken ct)
    {
        if (Current is not { Status: DrillStatus.Running, Id: { } id })
        {
            throw NoDrill();
        }

        if (store.Last is { } running && running.HintsUsed + 1 >= running.Script.Hints.Length)
        {
            await hints.UpdateAsync(running, ct);
        }
        store.Update(id, drill => drill.IsOver || drill.HintsUsed == drill.Script.Hints.Length ? drill : drill with
        {
            HintsUsed = drill.HintsUsed + 1,
            Events = drill.Events.Add(new(drill.SecondsAt(time.GetUtcNow()), "hint", null, $"took hint {drill.HintsUsed + 1}")),
        });
        return Current;
    }

    /// <summary>Cancels the operation, after which <see cref="DrillCleanup"/> restores the lab.</summary>
    /// <exception cref="OperationRefusedException">No drill is running.</exception>
    public async Task<DrillView> GiveUpAsync(CancellationToken ct)
    {
        if (Current is not { Status: DrillStatus.Preparing or DrillStatus.Running, Id: { } id })
        {
            throw NoDrill();
        }

        var inspection = store.Last is { Status: DrillStatus.Running } running && running.Id == id
            ? await judge.InspectAsync(running, ct) : null;
        store.Update(id, drill => drill with { WantsRestore = true });
        await engine.CancelAsync(id, "the learner", ct);
        judge.End(id, DrillStatus.GivenUp, time.GetUtcNow(), inspection);
        return Current;
    }

    private static OperationRefusedException NoDrill() =>
        new(OperationRefusal.Conflict("No drill", "No drill is running. Start one with: demoapp drill"));

    private DrillView Describe(DrillRecord drill, DrillView view)
    {
        var (script, operation) = (drill.Script, log.Find(drill.Id));
        var isRestoring = drill.IsOver && (operation is { IsRunning: true } || restore.FindRequest() is not null);
        var error = drill.RestoreError ?? (operation is { Status: OperationStatus.Failed } ? operation.Result : null);
        return view with
        {
            Id = drill.Id,
            Status = drill.Status,
            Symptom = drill.StartedAt is null ? null : script.Symptom,
            Seconds = drill.SecondsAt(time.GetUtcNow()),
            Checks = drill.Checks,
            Conditions = drill.Status == DrillStatus.Running ? drill.Conditions : [],
            Hints = [.. drill.Hints.Take(drill.HintsUsed)],
            HintsLeft = script.Hints.Length - drill.HintsUsed,
            Restoring = isRestoring,
            NeedsReset = drill is { IsOver: true, IsCleanedUp: false } && operation is not null && !isRestoring,
            Error = operation is null || drill is { Status: DrillStatus.Solved, IsCleanedUp: true } ? null : error,
            Debrief = !drill.IsOver || drill.StartedAt is null ? null : new(
                drill.Incident, Incidents.All.FirstOrDefault(one => one.Number == drill.Incident)?.Title ?? "", script.Cause,
                drill.HintsUsed, [.. drill.Events.OrderBy(one => one.Seconds)], script.Fix.Commands, script.Lesson,
                drill.Writes.Values.Sum(), drill.LostWrites, drill.StillDown, drill.Round.Findings)
            {
                Outcome = drill switch
                {
                    { AllDamage: [_, ..] } => "damaged",
                    { IsRepaired: true } => "repaired",
                    { IsRepaired: false } => "workedAround",
                    _ => null,
                },
                Damage = drill is { Baseline: null, IsAudited: false, AllDamage: [] } ? null : drill.AllDamage,
                ListsChanges = drill.IsAudited,
                Remaining = drill.Remaining,
            },
        };
    }
}
