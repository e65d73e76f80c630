using System.Collections.Immutable;
using System.Threading.Channels;
using DemoApp.Features.Operations.Model;

namespace DemoApp.Features.Drill;

/// <summary>Carries out the steps of a <see cref="DrillKind"/>. Each can run again after a restart.</summary>
internal sealed class DrillRunner(
    DrillStore store, DrillSteps steps, DrillJudge judge, DrillRestore restore, IDrillLab lab, OperationLog log, ObservedStates states,
    DrillHints hints, LabReadiness readiness, OperationOptions options, TimeProvider time)
{
    /// <summary>One check a second; more in a faster lab.</summary>
    private TimeSpan CheckInterval => TimeSpan.FromSeconds(Math.Clamp(states.Current.Pace, 0.1, 1));

    private string OperationId => log.Current.First(view => view is { Kind: DrillKind, IsRunning: true }).Id;

    private DrillRecord Current => store.Last is { } drill && drill.Id == OperationId
        ? drill : throw new InvalidOperationException("the drill is missing from drills.json in the data directory");

    /// <param name="asked">The number of the incident; null for the next one of the course.</param>
    public async Task<StepProgress> CauseAsync(int? asked, CancellationToken ct)
    {
        if (store.Last?.Id != OperationId)
        {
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
            await steps.RunAsync([.. Incidents.Find(drill.Incident).Steps(scene), symptom], "the incident had no effect on the shop", ct);
            store.Update(drill.Id, now => now.IsOver ? now
                : now with { Status = DrillStatus.Running, StartedAt = time.GetUtcNow(), Writes = check.Writes });
        }

        return StepProgress.Done(null);
    }

    public async Task<StepProgress> WatchAsync(CancellationToken ct)
    {
        using var changes = states.Follow();
        var drill = Current;
        var watch = new DrillWatch(drill, states.Current);
        await using var check = steps.CreateCheck(drill);
        await TakeBaselineAsync(drill, check, ct);
        while (drill.Status != DrillStatus.Solved)
        {
            var seen = await check.RunAsync(ct);
            judge.UpdateRunning(drill.Id, now => watch.Add(now, seen, Drain(changes.Seen)) with { Writes = check.Writes });
            if (watch.SolvedAt is { } at)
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

    public async Task<StepProgress> RestoreAsync(CancellationToken ct) =>
        await restore.RunAsync(Current, keepsObjects: false, ct) is { } error ? StepProgress.Failed(error) : StepProgress.Done(null);

    public async Task FillAsync(int bytes, CancellationToken ct)
    {
        var drill = Current;
        await using var canary = steps.CreateCanary(drill);
        var cluster = drill.Setup.Cluster;
        var reply = await RetryAsync(
            () => canary.FillAsync(cluster, drill.Setup.Name, bytes, ct), $"the database in {cluster} did not answer a write", ct);
        if (reply.Error is { } error && !states.Current.IsOutOfMemory(cluster))
        {
            throw new InvalidOperationException($"the database in {cluster} rejected a write: {error.TrimEnd('.')}");
        }
    }

    private static IEnumerable<ObservedState> Drain(ChannelReader<ObservedState> changes)
    {
        while (changes.TryRead(out var change))
        {
            yield return change;
        }
    }

    /// <summary>Notes what exists, once. A drill that an earlier release began gets its baseline when it resumes.</summary>
    private async Task TakeBaselineAsync(DrillRecord drill, DrillCheck check, CancellationToken ct)
    {
        var baseline = drill.Baseline
            ?? await RetryAsync(() => check.ReadBaselineAsync(ct), "the clusters and their data could not be read", ct);
        store.Update(drill.Id, now => now with { Baseline = baseline });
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

        throw new TimeoutException($"{timeoutReason} within {Wording.Duration(options.Deadline)}");
    }

    private async Task<DrillRecord> CreateAsync(string id, int? asked, CancellationToken ct)
    {
        var world = states.Current;
        var incident = asked is { } number ? Incidents.Find(number) : Incidents.Choose(world, store.Best.Keys);
        var before = ImmutableDictionary<string, ClusterBefore>.Empty;
        foreach (var cluster in world.Names)
        {
            var fields = await states.Commands(cluster).Drill.ReadAsync(ct);
            before = before.Add(cluster, new(fields.MemorySize, fields.IsCordoned == true));
        }

        var clusters = world.Names.Shuffle().ToArray();
        var name = $"{incident.Names.Shuffle().First()}-{Random.Shared.Next(100, 1000)}";
        var setup = new Setup(clusters[0], clusters[^1], name, IsSlow: Random.Shared.Next(2) == 0, before);
        return new(id, incident.Number, setup, incident.Script(new(setup, world)), new(id, incident.Causes(setup)))
        {
            IsAudited = lab.SaveCheckpoint(id),
        };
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
