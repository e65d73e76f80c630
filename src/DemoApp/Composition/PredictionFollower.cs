using DemoApp.Features.Audience;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Drill;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Operations.Storage;
using DemoApp.Features.Predictions;
using DemoApp.Features.Reports.Storage;
using DemoApp.Features.Workshop;
using DemoApp.Lab.Hosting;
using DemoApp.Platform.Background;
using DemoApp.Redis.Probing;

namespace DemoApp.Composition;

/// <summary>
/// Applies <see cref="PredictionRules"/> to a talk and to a team's first outage, stores the result with each, and shows it to the room.
/// </summary>
internal sealed class PredictionFollower(
    RoomPredictions room, AudienceOptions options, CauseOptions cause, OperationLog operations, OperationRegistry registry,
    ProgressStore progress, DrillService drills, ObservedStates states, EndpointProbes probes, ReplicaRegistry replicas, TimeProvider time,
    ILogger<PredictionFollower> logger, LabControl? lab = null) : LoopService(time, logger)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    /// <summary>A presenter talks about the first result before the room gets the second question.</summary>
    private static readonly TimeSpan TalkPause = TimeSpan.FromSeconds(10);

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        if (options.Predictions && !cause.Hidden)
        {
            return base.StartAsync(cancellationToken);
        }

        // An earlier start with other settings may have left a team's question open.
        if (progress.Record.Predictions.Any(prediction => !prediction.HasEnded))
        {
            progress.Update(record => record with { Predictions = record.Predictions.RemoveAll(prediction => !prediction.HasEnded) });
        }
        return Task.CompletedTask;
    }

    protected override async Task RunAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Interval, Time);
        do
        {
            replicas.MergeAnswers();
            var (talk, team) = (FollowTalk(), FollowTeam());
            var ofTalk = talk?.Story!.Predictions ?? [];
            room.Show(team.IsEmpty ? ofTalk : team);
        }
        while (await timer.WaitForNextTickAsync(stoppingToken));
    }

    /// <returns>The talk that runs, or else the last one, until something else is broken or played.</returns>
    private Operation? FollowTalk()
    {
        // A running story is listed before the operations that it starts.
        var latest = operations.Current.FirstOrDefault(operation => operation.Kind.Intent is Intent.Present or Intent.Exercise);
        if (latest is not { Story: { Pause: null, Rehearsal: false } })
        {
            return null;
        }
        if (latest.FinishedAt is { } end)
        {
            var hasNewOutage = operations.Current.Any(operation => operation.Kind.Intent == Intent.Fail && operation.StartedAt > end);
            return hasNewOutage ? null : UpdateTalk(latest, asked => PredictionRules.Stop(asked, end));
        }
        if (!registry.IsMine(latest.Id))
        {
            return latest;
        }

        var story = latest.Story!;
        var facts = Observe(story.Cluster ?? latest.Clusters[0]) with { Pause = TalkPause };
        // A talk on a loop asks again in each round.
        var isNewRound = story is { Next: Act.Break, Predictions: [{ HasEnded: true }, ..] } && facts.Cluster.OpenIncident is null;
        return UpdateTalk(latest, asked => PredictionRules.Next(isNewRound ? [] : asked, facts));
    }

    private Operation? UpdateTalk(Operation talk, Func<ImmutableArray<Prediction>, ImmutableArray<Prediction>> rule)
    {
        var asked = talk.Story!.Predictions ?? [];
        var next = AddCounts(rule(asked));
        if (next.SequenceEqual(asked))
        {
            return talk;
        }
        return operations.Update(talk.Id, operation => operation with { Scenario = operation.Story! with { Predictions = next } });
    }

    /// <returns>The team's questions, unless it is playing something else now.</returns>
    private ImmutableArray<Prediction> FollowTeam()
    {
        if (!progress.IsTeam || IsExercising())
        {
            return [];
        }

        var record = progress.Record;
        var next = AddCounts(AskTeam(record));
        if (!next.SequenceEqual(record.Predictions))
        {
            progress.Update(current => current with { Predictions = next });
        }
        return next;
    }

    private ImmutableArray<Prediction> AskTeam(ProgressRecord record) => record switch
    {
        { EarlierOutage: not null } => PredictionRules.Stop(record.Predictions, Time.GetUtcNow()),
        { Outage: null or { Status: TeamOutageStatus.Abandoned } } => AskBeforeOutage(record),
        // A team of an earlier release has had its outage without the questions.
        { Predictions: [] } => [],
        { Outage.Status: TeamOutageStatus.Repaired, Predictions: [.., { HasEnded: true }] or [{ HasLostPods: false }] } =>
            PredictionRules.Stop(record.Predictions, Time.GetUtcNow()),
        _ => PredictionRules.Next(record.Predictions, Observe(record.Outage.Cluster)),
    };

    /// <summary>An abandoned outage takes its questions with it.</summary>
    private ImmutableArray<Prediction> AskBeforeOutage(ProgressRecord record)
    {
        var isWaiting = record.Predictions is [{ State: PredictionState.Open, HasLostPods: false }];
        return isWaiting ? record.Predictions : PredictionRules.Next([], Observe(record.Outage?.Cluster ?? states.Current.Names.First()));
    }

    private bool IsExercising() => drills.Current is { Restoring: true } or { NeedsReset: true }
        || operations.Current.Any(operation => operation is { IsRunning: true, Kind.Intent: Intent.Present or Intent.Exercise });

    private ImmutableArray<Prediction> AddCounts(ImmutableArray<Prediction> asked) => [.. asked.Select(room.AddCounts)];

    private PredictionFacts Observe(string cluster)
    {
        var facts = PredictionObserver.Observe(cluster, states.Current, probes.Current);
        // rladmin is no operation, and only the lab sees that it runs.
        return facts with { HasRemedy = facts.HasRemedy || lab?.IsDatabaseRecovering == true };
    }
}
