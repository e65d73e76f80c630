using DemoApp.Features.Diagnosis;
using DemoApp.Features.Drill;
using DemoApp.Features.Room.Questions;
using DemoApp.Redis;

namespace DemoApp.Features.Workshop;

/// <summary>
/// Decides where a team is. A step is done when its <see cref="StepConditions"/> hold, whoever has caused that. The rules have no clock and
/// no I/O, and return an equal record if nothing has changed.
/// </summary>
internal static class ProgressRules
{
    private const int MaxDrills = 50;

    public static ProgressRecord Next(ProgressRecord before, TeamFacts facts)
    {
        var record = before with
        {
            HasConnected = before.HasConnected || facts.HasKubectlCalled,
            HasCart = before.HasCart || facts.HasCartChanged,
            IsDrilling = facts.IsDrilling,
            IsResetting = facts.IsResetting,
            ShopStatus = FindShopStatus(facts),
        };
        record = record with { HasStake = record.HasStake || StepConditions.Hold(TeamStep.Stake, record, facts) };
        record = FindPosition(CloseFigures(record, facts), facts);
        record = record with { Attempt = Attempt.Next(before, record, facts) };
        if ((record.Step, record.NextTask, record.IsDrilling) != (before.Step, before.NextTask, before.IsDrilling))
        {
            record = record with { Since = facts.At };
        }

        record = record with { Feedback = FeedbackRules.Find(record, facts) };
        return record.Since == before.Since ? record : record with { StepSeconds = before.CountStepSeconds(facts.At) };
    }

    /// <summary>Moves a team that has tried the ten clients on to the repair. At any other point it changes nothing.</summary>
    public static ProgressRecord GoOn(ProgressRecord record, DateTimeOffset now) =>
        record.IsAtFollowUp ? record with { Step = TeamStep.Repair, Since = now, StepSeconds = record.CountStepSeconds(now) } : record;

    /// <summary>Adds a drill once it is over. Its debrief may still change after that, as when the damage has been counted.</summary>
    public static ProgressRecord AddDrill(ProgressRecord record, DrillRecord drill)
    {
        if (drill is not { IsOver: true, StartedAt: not null })
        {
            return record;
        }

        var wasPlayed = drill.Status == DrillStatus.Solved || drill.WantsRestore;
        var ended = new EndedDrill(drill.Id, drill.Status, drill.SecondsAt(default), DrillService.CreateDebrief(drill))
        {
            // The last drill is added again at each start, and must not take back a step that an earlier release has ticked.
            WasInterrupted = record.Drills.FirstOrDefault(known => known.Id == drill.Id)?.WasInterrupted ?? !wasPlayed,
        };
        return record with { Drills = [.. record.Drills.Where(known => known.Id != drill.Id).Append(ended).TakeLast(MaxDrills)] };
    }

    /// <summary>A failure that begins while the result's report is open becomes a part of that report, but not of the result.</summary>
    private static ProgressRecord CloseFigures(ProgressRecord record, TeamFacts facts)
    {
        if (record.Outage is not { Status: TeamOutageStatus.Repaired, IsMeasured: false } outage)
        {
            return record;
        }

        var isBrokenAgain = facts.Clusters.Any(cluster => cluster.InRecovery || cluster.Facts.IsRecoveryRequested);
        return isBrokenAgain || facts.IsExercising ? record with { Outage = outage with { IsMeasured = true } } : record;
    }

    private static ProgressRecord FindPosition(ProgressRecord record, TeamFacts facts)
    {
        if (facts.HasDrillIncident)
        {
            return record with { Step = FindDrillStep(record) };
        }
        if (!facts.AreClustersKnown)
        {
            return record;
        }

        var mayBegin = record.Result is null or { Status: TeamOutageStatus.Abandoned } && !facts.IsResetting && !facts.IsExercising;
        if (mayBegin && StepConditions.Hold(TeamStep.Break, record, facts))
        {
            record = BeginOutage(record, facts.Broken!, facts);
        }

        var subject = facts.Clusters.FirstOrDefault(cluster => cluster.Facts.Name == record.Outage?.Cluster);
        if (record.Step is < TeamStep.Watch or > TeamStep.Reset || subject is null || record.Outage != record.Result)
        {
            return record with { Step = FindStepOutsideOutage(record) };
        }

        record = record with { Outage = NoteOperations(record, facts) };
        if (!subject.IsUnrepaired)
        {
            return FollowCleanup(record, subject, facts);
        }
        return record.HasRepaired ? record : FollowOutage(record, subject, facts);
    }

    private static ProgressRecord BeginOutage(ProgressRecord record, ClusterDiagnosis cluster, TeamFacts facts)
    {
        var outage = new OutageRecord(cluster.Facts.Name, cluster.OpenIncident!.BeganAt, TeamOutageStatus.Running);
        if (facts.Operations.Any(operation => operation.Intent == Intent.Fail && WasRunning(operation, outage.BeganAt)))
        {
            outage = outage with { WithoutKubectl = [TeamStep.Break] };
        }
        return record with { Step = TeamStep.Watch, Since = facts.At, Outage = outage };
    }

    /// <summary>An operation belongs to the step during which it started. <see cref="Tick"/> notes a reset, which can span two.</summary>
    private static OutageRecord NoteOperations(ProgressRecord record, TeamFacts facts)
    {
        var outage = record.Outage!;
        foreach (var operation in facts.Operations.Where(operation => operation.StartedAt >= record.Since))
        {
            outage = (operation.Intent, record.NextTask) switch
            {
                (Intent.Reroute, TeamStep.FailOver) => outage.WithOperation(TeamStep.FailOver),
                (Intent.Repair, _) or (Intent.Reroute, TeamStep.Repair) => outage.WithOperation(TeamStep.Repair),
                (Intent.Reroute, TeamStep.Reset) => outage.WithOperation(TeamStep.Reset),
                _ => outage,
            };
        }
        return outage;
    }

    private static ProgressRecord FollowOutage(ProgressRecord record, ClusterDiagnosis cluster, TeamFacts facts)
    {
        var outage = record.Outage! with { AwaitsClients = AwaitsClients(record, cluster.Facts, facts) };
        if (outage.FailedOverAt is null && facts.IsServedByPeer(cluster.Facts))
        {
            outage = outage with { FailedOverAt = facts.At };
        }
        if (StepConditions.Hold(TeamStep.FailOver, record, facts))
        {
            outage = outage.WithDone(TeamStep.FailOver);
        }
        if (!StepConditions.Hold(TeamStep.Watch, record, facts))
        {
            return record with { Step = TeamStep.Watch, Outage = outage };
        }

        var hasLeftFailover = outage.Done.Contains(TeamStep.FailOver) && !MayTryClients(record, cluster.Facts, facts);
        var step = hasLeftFailover || record.Step == TeamStep.Repair ? TeamStep.Repair : TeamStep.FailOver;
        return record with { Step = step, Outage = outage.WithDone(TeamStep.Watch) };
    }

    private static bool AwaitsClients(ProgressRecord record, ClusterFacts cluster, TeamFacts facts)
    {
        var isEarly = record.Step == TeamStep.Watch || record.FindPrediction(Question.Connections) is null;
        if (isEarly && facts.Snapshot(cluster.Name).HasFederatedPeer)
        {
            return true;
        }
        return record.Outage!.AwaitsClients && !facts.Writes.Any(write => write.Kind == "Job");
    }

    /// <summary>The clients need the federated Service, and a database that is still silent.</summary>
    private static bool MayTryClients(ProgressRecord record, ClusterFacts cluster, TeamFacts facts)
    {
        var hasBegunRepair = (record.NextTask == TeamStep.Repair && Attempt.IsSeen(record, facts))
            || facts.Operations.Any(operation => operation is { Intent: Intent.Repair, FinishedAt: null });
        return cluster is { Route: TestdbRoute.Federated, IsFederated: true } && !hasBegunRepair;
    }

    private static ProgressRecord FollowCleanup(ProgressRecord record, ClusterDiagnosis cluster, TeamFacts facts)
    {
        // After a restart, neither the recovery nor the repair may be known yet.
        if (!cluster.Facts.IsDatabaseServing)
        {
            return record;
        }

        var outage = EndOutage(record.Outage!, cluster, facts);
        if (outage.Status == TeamOutageStatus.Abandoned)
        {
            record = record with { Outage = outage };
            return record with { Step = FindStepOutsideOutage(record) };
        }
        if (!StepConditions.Hold(TeamStep.Repair, record, facts))
        {
            return record with { Step = TeamStep.Repair, Outage = outage };
        }

        outage = Tick(outage, TeamStep.Repair, facts);
        if (!StepConditions.Hold(TeamStep.Reset, record, facts))
        {
            return record with { Step = TeamStep.Reset, Outage = outage };
        }

        var hadSomethingToReset = record.Step == TeamStep.Reset || outage.Done.Contains(TeamStep.FailOver);
        return record with { Step = FindDrillStep(record), Outage = hadSomethingToReset ? Tick(outage, TeamStep.Reset, facts) : outage };
    }

    /// <summary>Once the database is repaired, Start over does whatever is left of the handout.</summary>
    private static OutageRecord Tick(OutageRecord outage, TeamStep step, TeamFacts facts)
    {
        var wasReset = facts.Operations.Any(operation => operation.Intent == Intent.Reset && operation.StartedAt >= outage.RepairedAt);
        return (wasReset ? outage.WithOperation(step) : outage).WithDone(step);
    }

    private static OutageRecord EndOutage(OutageRecord outage, ClusterDiagnosis cluster, TeamFacts facts)
    {
        if (outage.Status != TeamOutageStatus.Running)
        {
            return outage;
        }

        var servesSince = cluster.Facts.DatabaseSince;
        var wasReset = facts.Operations.Any(operation => operation.Intent == Intent.Reset && WasRunning(operation, servesSince));
        outage = outage.WithDone(TeamStep.Watch);
        if (wasReset)
        {
            return outage with { Status = TeamOutageStatus.Abandoned };
        }
        return outage with { Status = TeamOutageStatus.Repaired, RepairedAt = servesSince };
    }

    private static TeamStep FindStepOutsideOutage(ProgressRecord record) => record switch
    {
        { HasRepaired: true } => FindDrillStep(record),
        { HasStake: true } => TeamStep.Break,
        { HasConnected: true } => TeamStep.Stake,
        _ => TeamStep.Connect,
    };

    private static TeamStep FindDrillStep(ProgressRecord record) => record.PlayedDrills switch
    {
        0 => TeamStep.FirstDrill,
        1 => TeamStep.SecondDrill,
        _ => TeamStep.Done,
    };

    private static bool WasRunning(Intervention operation, DateTimeOffset at) =>
        operation.StartedAt <= at && (operation.FinishedAt ?? DateTimeOffset.MaxValue) >= at;

    private static int? FindShopStatus(TeamFacts facts)
    {
        // The shops of a lab that is still starting fail too, which is no outage.
        var shops = facts.Clusters.Select(cluster => cluster.IsStarting ? TestdbStatus.Unknown : cluster.Shop).ToArray();
        if (shops.Contains(TestdbStatus.Refused))
        {
            return 500;
        }
        if (shops.Contains(TestdbStatus.Silent))
        {
            return 504;
        }
        return shops.Contains(TestdbStatus.Unknown) ? null : 200;
    }
}
