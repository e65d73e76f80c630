using DemoApp.Features.Operations.Model;

namespace DemoApp.Features.Room.Questions;

/// <summary>
/// The questions that the room is asked now, and their answers. A talk and a team each decide their own, and show them here. Reading never
/// waits, so a fail page can use it.
/// </summary>
internal sealed class RoomPredictions(TimeProvider time)
{
    /// <summary>A team has no presenter to move on, so its result leaves the pages after this time.</summary>
    private static readonly TimeSpan ResultTime = TimeSpan.FromSeconds(90);

    private readonly Lock gate = new();
    private volatile Round talk = new([], []), team = new([], []);
    private AnswerShare[] merged = [];

    /// <summary>A team's questions come before those of a talk that it has finished.</summary>
    public ImmutableArray<Prediction> Current => team.Asked is [_, ..] asked ? asked : talk.Asked;

    /// <summary>The question that phones and the stage show now, or null.</summary>
    public Prediction? Shown => team.Asked is [_, ..] asked ? FindShownToTeam(asked) : talk.Shown;

    /// <summary>The answers that other replicas need: those to each question of a talk that runs.</summary>
    public AnswerShare[] Shares => talk is { IsRunning: true } running ? [.. running.Answers.Select(store => store.Share)] : [];

    /// <summary>Changes whenever phones have to show something else. An answer alone does not change it.</summary>
    public static string VersionOf(Prediction prediction) =>
        $"{prediction.OpenedAt.ToUnixTimeMilliseconds()}-{(int)prediction.State}-{prediction.Answered}";

    /// <param name="onSlide">The question that the talk's slide is about, or null.</param>
    public void ShowTalk(ImmutableArray<Prediction> asked, Question? onSlide = null, bool isRunning = true)
    {
        lock (gate)
        {
            var shown = asked.FirstOrDefault(prediction => prediction.Id == onSlide?.Id);
            talk = NextRoundLocked(talk, asked) with { Shown = shown, IsRunning = isRunning && !asked.IsEmpty };
        }
    }

    public void ShowTeam(ImmutableArray<Prediction> asked)
    {
        lock (gate)
        {
            team = NextRoundLocked(team, asked);
        }
    }

    public AnswerStore? FindAnswers(Prediction prediction) =>
        team.Answers.Concat(talk.Answers).FirstOrDefault(store => store.OpenedAt == prediction.OpenedAt);

    /// <summary>Adds all that the other replicas have published, also to a question that this one only learns of later.</summary>
    public void Merge(AnswerShare[] published)
    {
        lock (gate)
        {
            foreach (var store in talk.Answers)
            {
                Array.ForEach([.. published.Except(merged)], store.Merge);
            }
            merged = published;
        }
    }

    /// <summary>Closes and counts the answers to each question that is no longer open. Returns the stored array if it is equal.</summary>
    public ImmutableArray<Prediction> AddCounts(ImmutableArray<Prediction> asked, ImmutableArray<Prediction> stored)
    {
        ImmutableArray<Prediction> counted = [.. asked.Select(AddCounts)];
        return counted.SequenceEqual(stored) ? stored : counted;
    }

    public ImmutableArray<PredictionView> Describe() => Describe(Current, Shown);

    public ImmutableArray<PredictionView> DescribeTeam(ImmutableArray<Prediction> asked) => Describe(asked, FindShownToTeam(asked));

    private static bool HasSameCounts(Prediction counted, Prediction stored) =>
        stored.Counts is { } known && counted.Counts!.All(count => known.GetValueOrDefault(count.Key) == count.Value);

    private Prediction AddCounts(Prediction prediction)
    {
        if (prediction.State == PredictionState.Open)
        {
            return prediction;
        }

        var answers = FindAnswers(prediction);
        answers?.Close();
        var counted = prediction with { Counts = answers?.Counts ?? [] };
        // A process that has just started knows fewer answers than the record has.
        var isNews = counted.Answered >= prediction.Answered && !HasSameCounts(counted, prediction);
        return isNews ? counted : prediction;
    }

    private Round NextRoundLocked(Round last, ImmutableArray<Prediction> asked)
    {
        // Anyone with kubectl can edit a story's record.
        asked = asked.RemoveAll(prediction => Question.Find(prediction.Id) is null);
        // A drill hides a team's questions only for a while, so their answers stay.
        return new(asked, asked is [] ? last.Answers : [.. asked.Select(prediction => FindAnswers(prediction) ?? OpenLocked(prediction))]);
    }

    private AnswerStore OpenLocked(Prediction prediction)
    {
        var store = new AnswerStore(Question.Find(prediction.Id)!, prediction.OpenedAt);
        Array.ForEach(merged, store.Merge);
        return store;
    }

    private ImmutableArray<PredictionView> Describe(ImmutableArray<Prediction> asked, Prediction? shown) =>
    [
        .. from prediction in asked
           join question in Question.InOrder on prediction.Id equals question.Id
           select PredictionView.From(question, prediction, FindAnswers(prediction)) with { IsShown = prediction.Id == shown?.Id },
    ];

    private Prediction? FindShownToTeam(ImmutableArray<Prediction> asked) => asked.LastOrDefault() switch
    {
        { EndedAt: { } end } when time.GetUtcNow() - end >= ResultTime => null,
        var last => last,
    };

    private sealed record Round(
        ImmutableArray<Prediction> Asked, ImmutableArray<AnswerStore> Answers, Prediction? Shown = null, bool IsRunning = false);
}
