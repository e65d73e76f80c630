using System.Threading.Channels;
using DemoApp.Features.Operations.Model;
using DemoApp.Platform.Errors;

namespace DemoApp.Features.Drill;

/// <summary>Carries out the steps of a <see cref="DrillKind"/>. Each can run again after a restart.</summary>
internal sealed class DrillRunner(
    DrillStore store, DrillSteps steps, DrillJudge judge, DrillRestore restore, IDrillLab lab, OperationLog log, ObservedStates states,
    DrillHints hints, LabReadiness readiness, OperationOptions options, TimeProvider time)
{
    /// <summary>One check a second; more in a faster lab.</summary>
    private TimeSpan CheckInterval => TimeSpan.FromSeconds(Math.Clamp(states.Current.Pace, 0.1, 1));

    private string OperationId => log.Current.First(operation => operation is { Kind: DrillKind, IsRunning: true }).Id;

    private DrillRecord Current
    {
        get
        {
            if (store.Last is not { } drill || drill.Id != OperationId)
            {
                throw new ExplainedException("the drill is missing from drills.json in the data directory");
            }
            return drill;
        }
    }

    /// <param name="asked">The number of the incident; null for the next one of the course.</param>
    public async Task<StepProgress> CauseAsync(int? asked, CancellationToken ct)
    {
        if (store.Last?.Id != OperationId)
        {
            // The previous drill's restore has to finish first.
            while (restore.FindRequest() is not null)
            {
                await Task.Delay(steps.Interval, time, ct);
            }

            await readiness.WaitAsync(ct);
            await lab.ClearHistoryAsync(ct);
            store.Begin(await CreateAsync(OperationId, asked, ct));
        }

        var drill = Current;
        if (drill.Status == DrillStatus.Preparing)
        {
            // The first check writes to the healthy databases, so that there is data to lose.
            await using var check = steps.CreateCheck(drill);
            await TakeBaselineAsync(drill, check, ct);
            await check.RunAsync(ct);
            var scene = new Scene(drill.Setup, states.Current);
            var symptom = scene.Do((_, token) => WaitForSymptomAsync(drill, check, token));
            await steps.RunAsync([.. Incidents.Find(drill.Incident).Steps(scene), symptom], "the fault had no effect on the shop", ct);
            store.Update(drill.Id, stored => StartClock(stored, check));
        }

        return StepProgress.Done(null);
    }

    public async Task<StepProgress> MonitorAsync(CancellationToken ct)
    {
        using var changes = states.Follow();
        var drill = Current;
        var monitor = new DrillMonitor(drill, states.Current);
        await using var check = steps.CreateCheck(drill);
        await TakeBaselineAsync(drill, check, ct);
        while (drill.Status != DrillStatus.Solved)
        {
            var seen = await check.RunAsync(ct);
            judge.UpdateRunning(drill.Id, stored => monitor.Add(stored, seen, Drain(changes.Seen)) with { Writes = check.Writes });
            if (monitor.SolvedAt is { } at)
            {
                await judge.SolveAsync(Current, at, check, seen, ct);
            }
            else if (drill.HintsUsed == drill.Script.Hints.Length)
            {
                await hints.UpdateAsync(drill, ct);
            }

            await Task.Delay(CheckInterval, time, ct);
            drill = Current;
        }

        return StepProgress.Seen;
    }

    public async Task<StepProgress> RestoreAsync(CancellationToken ct)
    {
        var error = await restore.RunAsync(Current, keepsObjects: false, ct);
        return error is null ? StepProgress.Done(null) : StepProgress.Failed(error);
    }

    public async Task FillAsync(int bytes, CancellationToken ct)
    {
        var drill = Current;
        await using var canary = steps.CreateCanary(drill);
        var cluster = drill.Setup.Cluster;
        var reply = await RetryAsync(
            () => canary.FillAsync(cluster, drill.Setup.Name, bytes, ct), $"the database in {cluster} did not answer a write", ct);
        if (reply.Error is { } error && !states.Current.IsOutOfMemory(cluster))
        {
            throw new ExplainedException($"the database in {cluster} rejected a write: {error.TrimEnd('.')}");
        }
    }

    private static IEnumerable<ObservedState> Drain(ChannelReader<ObservedState> changes)
    {
        while (changes.TryRead(out var change))
        {
            yield return change;
        }
    }

    private DrillRecord StartClock(DrillRecord drill, DrillCheck check)
    {
        if (drill.IsOver)
        {
            return drill;
        }
        return drill with { Status = DrillStatus.Running, StartedAt = time.GetUtcNow(), Writes = check.Writes };
    }

    /// <summary>Notes what exists, once. A drill that an earlier release began gets its baseline when it resumes.</summary>
    private async Task TakeBaselineAsync(DrillRecord drill, DrillCheck check, CancellationToken ct)
    {
        var baseline = drill.Baseline
            ?? await RetryAsync(() => check.ReadBaselineAsync(ct), "the clusters and their data could not be read", ct);
        store.Update(drill.Id, stored => stored with { Baseline = baseline });
    }

    /// <summary>Repeats a call until it gets a reply, because any call may time out on a busy machine.</summary>
    private async Task<T> RetryAsync<T>(Func<Task<T?>> call, string timeoutReason, CancellationToken ct) where T : class
    {
        var started = time.GetTimestamp();
        while (time.GetElapsedTime(started) < options.Deadline)
        {
            if (await call() is { } reply)
            {
                return reply;
            }
            await Task.Delay(CheckInterval, time, ct);
        }

        throw new ExplainedException($"{timeoutReason} within {Wording.Duration(options.Deadline)}");
    }

    private async Task<DrillRecord> CreateAsync(string id, int? asked, CancellationToken ct)
    {
        var world = states.Current;
        var incident = asked is { } number ? Incidents.Find(number) : Incidents.Choose(world, store.Best.Keys);
        var before = ImmutableDictionary<string, ClusterBefore>.Empty;
        foreach (var cluster in world.Names)
        {
            var objects = await states.Commands(cluster).Drill.ReadAsync(ct);
            before = before.Add(cluster, new(objects.MemorySize, objects.IsCordoned == true));
        }

        var clusters = world.Names.Shuffle().ToArray();
        var name = $"{incident.Names.Shuffle().First()}-{Random.Shared.Next(100, 1000)}";
        var setup = new Setup(clusters[0], clusters[^1], name, IsSlow: Random.Shared.Next(2) == 0, before);
        var script = incident.Script(new Scene(setup, world));
        var round = new FindingRound(id, incident.Causes(setup));
        return new(id, incident.Number, setup, script, round) { IsAudited = lab.SaveCheckpoint(id) };
    }

    private async Task WaitForSymptomAsync(DrillRecord drill, DrillCheck check, CancellationToken ct)
    {
        while (!(await check.RunAsync(ct)).Conditions.Any(IsSymptom))
        {
            await Task.Delay(CheckInterval, time, ct);
        }

        bool IsSymptom(Condition condition) => condition.Cluster == drill.Setup.Cluster && condition.Met == false;
    }
}
