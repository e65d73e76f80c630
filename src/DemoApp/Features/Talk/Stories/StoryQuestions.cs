using DemoApp.Features.Audience;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Room;
using DemoApp.Features.Room.Questions;

namespace DemoApp.Features.Talk.Stories;

/// <summary>Asks the room a talk's questions. The replica that runs the talk decides them, and every replica shows its record.</summary>
internal sealed class StoryQuestions(RoomPredictions room, OperationLog log, AudienceOptions options, CauseOptions cause) : IHostedService
{
    private readonly Lock gate = new();

    private bool IsOn => options.Predictions && !cause.Hidden;

    public Task StartAsync(CancellationToken cancellationToken)
    {
        log.BeforeEnd.Enqueue(operation => IsAsking(operation) ? Store(operation, Stop(operation)) : operation);
        log.Changed += _ => Show();
        Show();
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Operation Follow(Operation talk, PredictionFacts facts)
    {
        if (!IsAsking(talk))
        {
            return talk;
        }

        var story = talk.Story!;
        // A talk on a loop asks again in each round.
        var isNewRound = story is { Next: Act.Break, Predictions: [{ HasEnded: true }, ..] } && facts.Cluster.OpenIncident is null;
        return Store(talk, PredictionRules.Next(isNewRound ? [] : story.Predictions ?? [], facts));
    }

    private static ImmutableArray<Prediction> Stop(Operation talk) =>
        talk.FinishedAt is { } end ? PredictionRules.Stop(talk.Story!.Predictions ?? [], end) : talk.Story!.Predictions ?? [];

    private bool IsAsking(Operation? operation) => IsOn && operation?.Story is { IsForRoom: true };

    private Operation Store(Operation talk, ImmutableArray<Prediction> asked)
    {
        var stored = talk.Story!.Predictions ?? [];
        var counted = room.AddCounts(asked, stored);
        return counted == stored ? talk : talk with { Scenario = talk.Story! with { Predictions = counted } };
    }

    /// <summary>Shows the talk that runs, or else the last one, so that attendees keep their predictions until the next talk.</summary>
    private void Show()
    {
        lock (gate)
        {
            var latest = log.LastTalk;
            // Version 0.14.0 left a question open in the record of a talk that was stopped.
            var asked = IsAsking(latest) ? Stop(latest!) : [];
            var running = latest is { IsRunning: true } ? latest.Story : null;
            room.ShowTalk(asked, Slide.FindQuestion(running?.Slide), isRunning: running is not null);
        }
    }
}
