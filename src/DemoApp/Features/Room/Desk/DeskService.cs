using DemoApp.Features.Audience;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Room.Experiments;
using DemoApp.Features.Room.Questions;
using DemoApp.Platform.Targets;

namespace DemoApp.Features.Room.Desk;

/// <summary>Keeps the desk's state in memory. It stays out of <see cref="RoomPredictions"/>, which phones and reports read.</summary>
internal sealed class DeskService(
    ObservedStates states, PredictionObserver observer, ExperimentRunner runner, HiddenStory hidden, AudienceOptions audience,
    WorkshopOptions workshop, TimeProvider time)
{
    /// <summary>An open console asks at least once a minute, even from a tab in the background.</summary>
    private static readonly TimeSpan PresenceTime = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan RepeatPause = TimeSpan.FromMilliseconds(50);

    private readonly Lock gate = new();
    private readonly Attendee[] senders =
        [.. Enumerable.Range(1, DeskStep.MaxRequests).Select(number => new Attendee { Id = $"desk {number}" })];
    private volatile DeskState? state;
    private DateTimeOffset? attendedAt;

    /// <summary>Null until a presenter's console has asked, and while a talk, a lesson, a drill or a team has the outage.</summary>
    public DeskState? State { get; private set; }

    /// <summary>The round that the page to take home tells of. Null unless somebody has taken part in one.</summary>
    public DeskRound? Kept => state switch
    {
        { Round: { BeganAt: not null, HasTakenPart: true } } current => current.Revealed,
        { Ended: { HasTakenPart: true } ended } => ended,
        _ => null,
    };

    /// <summary>Notes that a presenter has the console open.</summary>
    public void Attend()
    {
        lock (gate)
        {
            attendedAt = time.GetUtcNow();
        }
    }

    /// <summary>Adds what is observed now.</summary>
    /// <returns>Whether the desk needs its connections.</returns>
    public bool Follow()
    {
        lock (gate)
        {
            if (attendedAt is null || workshop.IsTeam)
            {
                return false;
            }

            var world = states.Current;
            var intents = world.Running.Select(operation => operation.Kind.Intent).ToArray();
            if (hidden.IsOn || intents.Contains(Intent.Present) || world.FindOutage().Cluster is not { } cluster)
            {
                State = state = null;
            }
            else if (intents.Contains(Intent.Exercise))
            {
                // A lesson returns to the ending, and so to the page to take home.
                State = null;
            }
            else
            {
                State = state = DeskState.Follow(state, cluster, name => observer.Observe(name, world), audience.Predictions);
            }
            return !hidden.IsOn && (world.Now - attendedAt < PresenceTime || State?.Round.BeganAt is not null);
        }
    }

    /// <returns>False if the question is not open.</returns>
    public bool TryAnswer(Question question, Answer answer)
    {
        lock (gate)
        {
            if (State is not { Round: var round } current || question.FindIn(round.Asked) is not { State: PredictionState.Open })
            {
                return false;
            }
            State = state = current with { Round = round with { Answers = round.Answers.SetItem(question, answer) } };
            return true;
        }
    }

    /// <summary>Begins the slide's requests, unless they are under way. They go on even if the caller leaves.</summary>
    /// <returns>Null if the slide does not fit.</returns>
    public Task? Send(Trial trial)
    {
        var slide = trial.Shown.Slide;
        lock (gate)
        {
            if (State is not { Round: var round } current || !current.Experiments.Contains(slide))
            {
                return null;
            }
            if (round.IsWaiting(slide))
            {
                return round.Sent[slide];
            }

            var sending = SendAsync(trial);
            State = state = current with { Round = round with { Sent = round.Sent.SetItem(slide, sending) } };
            return sending;
        }
    }

    private async Task<Sample> SendAsync(Trial trial)
    {
        var (step, started) = (trial.Shown.Slide.Desk!, time.GetTimestamp());
        var results = await Task.WhenAll(senders.Take(step.Requests).Select(AskAsync));
        return new([.. results], Party.Desk) { TookMs = step.RepeatsFor is null ? null : time.GetElapsedTime(started).TotalMilliseconds };

        async Task<ExperimentResult> AskAsync(Attendee sender)
        {
            while (true)
            {
                var (_, _, result) = await runner.Send(trial, Party.Desk, sender).Ended;
                if (result.HasReply || step.RepeatsFor is not { } limit || time.GetElapsedTime(started) >= limit)
                {
                    return result;
                }
                await Task.Delay(RepeatPause, time);
            }
        }
    }
}
