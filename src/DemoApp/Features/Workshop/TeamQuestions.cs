using DemoApp.Features.Audience;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Drill;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Room.Questions;
using DemoApp.Redis;

namespace DemoApp.Features.Workshop;

/// <summary>Asks a team the questions about its outage, and stores them in its progress. A decided one is never asked again.</summary>
internal sealed class TeamQuestions(
    RoomPredictions room, PredictionObserver observer, ProgressStore progress, DrillService drills, AudienceOptions options,
    CauseOptions cause)
{
    /// <summary>Returns the team's questions after an observation of its outage's cluster. It is pure.</summary>
    public static ImmutableArray<Prediction> Next(ProgressRecord record, PredictionFacts facts) => record.Result?.Status switch
    {
        TeamOutageStatus.Running => FollowOutage(record, facts),
        TeamOutageStatus.Repaired => Finish(record, facts),
        _ => Prepare(record, facts),
    };

    public void Follow(ObservedState world)
    {
        var record = progress.Record;
        if (!options.Predictions || cause.Hidden)
        {
            // An earlier start with other settings may have left a question open.
            Store(record.Predictions.RemoveAll(prediction => !prediction.HasEnded));
        }
        else if (IsExercising(world))
        {
            room.ShowTeam([]);
        }
        else
        {
            var facts = observer.Observe(record.Outage?.Cluster ?? world.Names.First(), world);
            Store(room.AddCounts(Next(record, facts), record.Predictions));
            room.ShowTeam(progress.Record.Predictions);
        }
    }

    /// <summary>An abandoned outage takes its undecided questions with it, so the next one asks them again.</summary>
    private static ImmutableArray<Prediction> Prepare(ProgressRecord record, PredictionFacts facts)
    {
        var decided = record.Predictions.RemoveAll(prediction => prediction.State != PredictionState.Decided);
        return record.FindPrediction(Question.Pods) switch
        {
            { State: PredictionState.Decided } => decided,
            { State: PredictionState.Open, HasLostPods: false } pods => decided.Add(pods),
            _ => decided.AddRange(PredictionRules.Next([], facts)),
        };
    }

    private static ImmutableArray<Prediction> FollowOutage(ProgressRecord record, PredictionFacts facts)
    {
        // A team of an earlier release has begun its outage without the questions.
        if (record.FindPrediction(Question.Pods) is not { } before)
        {
            return record.Predictions;
        }

        var pods = FollowPods(before, facts);
        var asked = record.Predictions.Replace(before, pods);
        if (!pods.HasEnded)
        {
            return asked;
        }
        if (record.FindPrediction(Question.Connections) is { } connections)
        {
            var seen = facts with { HasFederatedBoth = facts.HasFederatedBoth && !IsSecondQuestionHeld(record) };
            return asked.Replace(connections, PredictionRules.Next([pods, connections], seen)[1]);
        }
        return CanAskConnections(record, facts) ? asked.Add(new(Question.Connections.Id, PredictionState.Open, facts.At)) : asked;
    }

    private static Prediction FollowPods(Prediction before, PredictionFacts facts)
    {
        var pods = PredictionRules.Next([before], facts)[0];
        if (!before.HasEnded && pods.State == PredictionState.Void && facts is { HasRemedy: false, Cluster.Facts.IsRerouted: true })
        {
            return pods with { Result = "Not observed, because the shop had failed over before the pods were back." };
        }
        return pods;
    }

    /// <summary>A team that has federated early is still asked, because its ten clients have yet to show the answer.</summary>
    private static bool CanAskConnections(ProgressRecord record, PredictionFacts facts)
    {
        var isUndecided = facts.HasFederatedPeer ? record.Outage!.AwaitsClients : facts.WillFederate;
        return isUndecided && facts is { HasRemedy: false, Cluster: { IsUnrepaired: true, Facts.Route: not TestdbRoute.Group } };
    }

    private static bool IsSecondQuestionHeld(ProgressRecord record) =>
        record is { Step: TeamStep.Watch } or { Step: TeamStep.FailOver, Outage.AwaitsClients: true };

    /// <summary>A database that recovers by itself still decides the first question. A later outage decides none.</summary>
    private static ImmutableArray<Prediction> Finish(ProgressRecord record, PredictionFacts facts)
    {
        if (record.FindPrediction(Question.Pods) is { HasEnded: false, HasLostPods: true } pods && !facts.Cluster.IsUnrepaired)
        {
            return record.Predictions.Replace(pods, FollowPods(pods, facts));
        }
        return PredictionRules.Stop(record.Predictions, facts.At);
    }

    private void Store(ImmutableArray<Prediction> asked) => progress.Update(record => record with { Predictions = asked });

    private bool IsExercising(ObservedState world) => drills.Current is { Restoring: true } or { NeedsReset: true }
        || world.Running.Any(operation => operation.Kind.Intent is Intent.Present or Intent.Exercise);
}
