using System.Collections.Immutable;
using DemoApp.Features.Operations;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Redis;

namespace DemoApp.Features.Drill;

/// <summary>Carries out the steps of a <see cref="DrillKind"/>. Each can run again after a restart.</summary>
internal sealed class DrillRunner(
    DrillStore store, OperationLog log, ObservedStates states, TestdbSites sites, TestdbOptions testdb, OperationOptions options,
    TimeProvider time, ILogger<DrillRunner> logger)
{
    /// <summary>A drill is solved by this many good checks in a row.</summary>
    private const int ChecksToSolve = 5;

    private const int MaxEvents = 200;

    /// <summary>One check a second; more in a faster lab.</summary>
    private TimeSpan Interval => TimeSpan.FromSeconds(Math.Clamp(states.Current.Pace, 0.2, 1));

    private string OperationId => log.Current.First(view => view is { Kind: DrillKind, IsRunning: true }).Id;

    private DrillRecord Current => store.Last is { } drill && drill.Id == OperationId
        ? drill : throw new InvalidOperationException("the drill is missing from drills.json in the data directory");

    /// <param name="asked">The number of the incident; null for a random one.</param>
    public async Task<StepProgress> CauseAsync(int? asked, CancellationToken ct)
    {
        if (store.Last?.Id != OperationId)
        {
            store.Begin(await CreateAsync(OperationId, asked, ct));
        }

        var drill = Current;
        if (drill.Status == DrillStatus.Preparing)
        {
            await RunPrivatelyAsync(Incidents.Find(drill.Incident).Steps(new(drill.Setup, states.Current)), ct);
            await WaitForSymptomAsync(drill, ct);
            store.Update(drill.Id, now => now.IsOver ? now : now with { Status = DrillStatus.Running, StartedAt = time.GetUtcNow() });
        }

        return StepProgress.Done(null);
    }

    public async Task<StepProgress> WatchAsync(CancellationToken ct)
    {
        var drill = Current;
        await using var canary = CreateCanary(drill);
        var (check, journal, good) = (new DrillCheck(canary, drill.Writes), new DrillJournal(states), new List<DateTimeOffset>());
        await journal.ReadChangesAsync(0, ct);
        while (drill.Status != DrillStatus.Solved)
        {
            // The clusters are read after the check, so that no change is listed later than its effect.
            var shops = await check.RunAsync(states.Current, ct);
            var at = time.GetUtcNow();
            var changes = await journal.ReadChangesAsync(drill.SecondsAt(at), ct);
            DrillEvent[] events = [.. changes, .. journal.NoteShops(drill.SecondsAt(at), shops)];
            good = shops.Values.All(shop => shop == ShopState.Serving) ? [.. good, at] : [];
            store.Update(drill.Id, now => now.IsOver ? now : now with
            {
                Checks = now.Checks + 1,
                Writes = check.Writes,
                Events = [.. now.Events.Concat(events).TakeLast(MaxEvents)],
            });

            if (good.Count >= ChecksToSolve)
            {
                var world = states.Current;
                var lost = await check.CountLostAsync(world, ct);

                // A reset cancels the operation before it changes anything.
                store.Update(drill.Id, now => now.IsOver || log.Find(now.Id) is not { IsRunning: true } ? now
                    : now.End(DrillStatus.Solved, good[0]) with
                    {
                        LostWrites = lost,
                        StillDown = [.. world.Names.Where(name => !world.Answers(name))],
                    });
            }

            await Task.Delay(Interval, time, ct);
            drill = Current;
        }

        return StepProgress.Seen;
    }

    public async Task<StepProgress> RestoreAsync(CancellationToken ct)
    {
        var drill = Current;
        await CleanUpAsync(drill, ct);
        var reset = new ResetKind();
        var inventory = await reset.InspectAsync(states, ct);
        await RunPrivatelyAsync(reset.Draft(ResetKind.Request, states.Current with { Inventory = inventory }).Steps, ct);
        store.Update(drill.Id, now => now with { IsCleanedUp = true });
        return StepProgress.Done(null);
    }

    /// <summary>Undoes what a reset does not know of: memory limits, cordons, keys, and a federation that the learner made.</summary>
    public async Task CleanUpAsync(DrillRecord drill, CancellationToken ct)
    {
        await using var canary = CreateCanary(drill);
        foreach (var (name, before) in drill.Setup.Before.Where(cluster => states.Current.Names.Contains(cluster.Key)))
        {
            var commands = states.Commands(name).Drill;
            var now = await commands.ReadAsync(ct);
            await (now.MemorySize == before.MemorySize ? Task.CompletedTask : commands.SetMemoryAsync(before.MemorySize, ct));
            await (now.IsCordoned && !before.IsCordoned ? commands.CordonAsync(null, ct) : Task.CompletedTask);
            await commands.AdoptFederationAsync(ct);
            await (states.Current.Answers(name) ? canary.DeleteAsync(name, drill.Setup.Name, ct) : Task.CompletedTask);
        }
    }

    public async Task FillAsync(int bytes, CancellationToken ct)
    {
        var drill = Current;
        await using var canary = CreateCanary(drill);
        if (!await canary.FillAsync(drill.Setup.Cluster, drill.Setup.Name, bytes, ct) && !states.Current.IsOutOfMemory(drill.Setup.Cluster))
        {
            throw new InvalidOperationException($"the database in {drill.Setup.Cluster} did not accept a write");
        }
    }

    private async Task<DrillRecord> CreateAsync(string id, int? asked, CancellationToken ct)
    {
        var world = states.Current;
        var incident = asked is { } number ? Incidents.Find(number) : Incidents.Choose(world, store.Best.Keys);
        var before = ImmutableDictionary<string, ClusterBefore>.Empty;
        foreach (var cluster in world.Names)
        {
            var fields = await states.Commands(cluster).Drill.ReadAsync(ct);
            before = before.Add(cluster, new(fields.MemorySize, fields.IsCordoned));
        }

        var clusters = world.Names.Shuffle().ToArray();
        var name = $"{incident.Names.Shuffle().First()}-{Random.Shared.Next(100, 1000)}";
        var setup = new Setup(clusters[0], clusters[^1], name, IsSlow: Random.Shared.Next(2) == 0, before);
        return new(id, incident.Number, setup, incident.Script(new(setup, world)), new(id, incident.Causes(setup)));
    }

    private async Task WaitForSymptomAsync(DrillRecord drill, CancellationToken ct)
    {
        await using var canary = CreateCanary(drill);
        var (check, started) = (new DrillCheck(canary, drill.Writes), time.GetTimestamp());
        while ((await check.RunAsync(states.Current, ct))[drill.Setup.Cluster] == ShopState.Serving)
        {
            if (time.GetElapsedTime(started) > options.Deadline)
            {
                throw new TimeoutException("the incident had no effect on the shop");
            }
            await Task.Delay(Interval, time, ct);
        }

        store.Update(drill.Id, now => now with { Writes = check.Writes });
    }

    /// <summary>Runs steps without publishing them, because their names would give the incident away.</summary>
    private async Task RunPrivatelyAsync(IEnumerable<OperationStep> source, CancellationToken ct)
    {
        ImmutableArray<OperationStep> steps = [.. source];
        var run = new OperationRun(steps, [.. steps.Select(step => step.Pending)], again: false, states, (_, _, _) => { }, time);
        using var deadline = new CancellationTokenSource(options.Deadline, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(ct, deadline.Token);
        try
        {
            if (await run.RunAsync(either.Token) is [var failure, ..])
            {
                throw new InvalidOperationException(failure);
            }
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            throw new TimeoutException($"timed out after {Wording.Duration(options.Deadline)}");
        }
    }

    private Canary CreateCanary(DrillRecord drill) => new($"demoapp:canary:{drill.Id}", sites, testdb, time, logger);
}
