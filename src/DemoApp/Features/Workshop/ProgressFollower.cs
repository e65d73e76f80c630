using DemoApp.Features.Diagnosis;
using DemoApp.Features.Drill;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Shop.Writes;
using DemoApp.Kubernetes;
using DemoApp.Platform.Background;
using DemoApp.Platform.Targets;
using DemoApp.Redis;

namespace DemoApp.Features.Workshop;

/// <summary>Tells a team's progress what the diagnosis, the lab, the shop and the drills show.</summary>
internal sealed class ProgressFollower(
    ProgressStore progress, ObservedStates states, DrillStore drillStore, DrillService drills, AttendeeWrites writes, TestdbSites sites,
    TeamQuestions questions, ITeamLab lab, LabStatus status, TimeProvider time, ILogger<ProgressFollower> logger)
    : LoopService(time, logger)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    private (long KubectlCalls, long CartChanges) counted;

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        // Every lab keeps its debriefs, but only a team's has steps to follow.
        drillStore.Follow(drill => progress.Update(record => ProgressRules.AddDrill(record, drill)));
        if (!progress.IsTeam)
        {
            return Task.CompletedTask;
        }

        lab.RecordWrites();
        questions.Follow(states.Current);
        return base.StartAsync(cancellationToken);
    }

    protected override async Task RunAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Interval, Time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            await ObserveAsync(stoppingToken);
        }
    }

    private async Task ObserveAsync(CancellationToken ct)
    {
        var before = progress.Record;
        var needsKey = before is { Step: TeamStep.Stake } or { Step: TeamStep.Connect, HasCart: true };
        var hasKey = needsKey ? await HandoutKey.ExistsAsync(sites.Home, ct) : null;
        var counts = (lab.KubectlCalls, writes.CartChanges);
        // The drill is read last, so that it is known by the time that its incident is.
        var world = states.Current;
        var diagnoses = world.DiagnoseAll();
        var objects = NeedsObjects(before, diagnoses) ? await ReadObjectsAsync(ct) : null;
        var operations =
            from operation in world.AllOperations
            where operation.Status != OperationStatus.Failed
            select new Intervention(operation.Kind.Intent, operation.Clusters, operation.StartedAt, operation.FinishedAt);
        var facts = new TeamFacts(world.Now, diagnoses, world.Clusters, [.. operations], drills.Current)
        {
            Pace = world.Pace,
            SeesKubectl = lab.SeesKubectl,
            HasKubectlCalled = counts.KubectlCalls != counted.KubectlCalls,
            HasCartChanged = counts.CartChanges != counted.CartChanges,
            HasKey = hasKey,
            Objects = objects,
            // They are taken after the state was read, so that the write that ends a step is never an attempt at the next.
            Writes = lab.TakeWrites(),
            Lost = lab.FindLost(world.Now),
            IsDatabaseRecovering = status.IsDatabaseRecovering(),
        };
        // The questions come first, because Watch lasts until the first one has its result.
        questions.Follow(world);
        progress.Update(record => ProgressRules.Next(record, facts));
        counted = counts;
    }

    /// <summary>The failover needs them, and so does the clean-up, which can begin as soon as the database serves.</summary>
    private static bool NeedsObjects(ProgressRecord record, IEnumerable<ClusterDiagnosis> clusters)
    {
        var serves = clusters.Any(cluster => cluster.Facts.Name == record.Outage?.Cluster && cluster.Facts.IsDatabaseServing);
        var mayCleanUp = serves && record.Step is >= TeamStep.Watch and <= TeamStep.Reset;
        return mayCleanUp || record is { Step: TeamStep.FailOver, IsAtFollowUp: false };
    }

    /// <returns>Null if an API server did not answer.</returns>
    private async Task<Dictionary<string, HandoutObjects>?> ReadObjectsAsync(CancellationToken ct)
    {
        Dictionary<string, HandoutObjects> objects = [];
        try
        {
            foreach (var cluster in states.Current.Names)
            {
                objects[cluster] = await states.Commands(cluster).Handout.ReadAsync(ct);
            }
            return objects;
        }
        catch (ApiAnswerException)
        {
            return null;
        }
    }
}
