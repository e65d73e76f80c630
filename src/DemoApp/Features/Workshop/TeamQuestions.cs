using DemoApp.Features.Audience;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Drill;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Room.Questions;

namespace DemoApp.Features.Workshop;

/// <summary>Asks a team the questions about its first outage, and stores them in its progress.</summary>
internal sealed class TeamQuestions(
    RoomPredictions room, PredictionObserver observer, ProgressStore progress, DrillService drills, AudienceOptions options,
    CauseOptions cause)
{
    /// <summary>Returns the team's questions after an observation of its outage's cluster. It is pure.</summary>
    public static ImmutableArray<Prediction> Next(ProgressRecord record, PredictionFacts facts) => record switch
    {
        { EarlierOutage: not null } => PredictionRules.Stop(record.Predictions, facts.At),
        { Outage: null or { Status: TeamOutageStatus.Abandoned }, Predictions: [{ State: PredictionState.Open, HasLostPods: false }] } =>
            record.Predictions,
        // An abandoned outage takes its questions with it.
        { Outage: null or { Status: TeamOutageStatus.Abandoned } } => PredictionRules.Next([], facts),
        // A team of an earlier release has had its outage without the questions.
        { Predictions: [] } => [],
        { Outage.Status: TeamOutageStatus.Repaired, Predictions: [.., { HasEnded: true }] or [{ HasLostPods: false }] } =>
            PredictionRules.Stop(record.Predictions, facts.At),
        _ => PredictionRules.Next(record.Predictions, facts),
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

    private void Store(ImmutableArray<Prediction> asked) => progress.Update(record => record with { Predictions = asked });

    private bool IsExercising(ObservedState world) => drills.Current is { Restoring: true } or { NeedsReset: true }
        || world.Running.Any(operation => operation.Kind.Intent is Intent.Present or Intent.Exercise);
}
