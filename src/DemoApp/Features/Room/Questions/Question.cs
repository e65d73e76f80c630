using DemoApp.Features.Operations.Model;

namespace DemoApp.Features.Room.Questions;

/// <summary>What attendees are asked before the outage shows it. No answer is marked as right, because the outage decides.</summary>
internal sealed record Question(string Id, string Text, ImmutableArray<Answer> Answers)
{
    public const string Works = "works", Refused = "refused", TimesOut = "timesOut";
    public const string All = "all", Some = "some", None = "none";

    public static Question Pods { get; } = new(
        "pods", "A cluster recovery replaces all database pods. Once they are ready, the shop…",
        [new(Works, "works"), new(Refused, "gets connection refused"), new(TimesOut, "times out")]);

    public static Question Connections { get; } = new(
        "connections", "One Service gets both databases. Which new connections get a reply?",
        [new(All, "all"), new(Some, "some"), new(None, "none")]);

    public static ImmutableArray<Question> InOrder { get; } = [Pods, Connections];

    public static Question? Find(string id) => InOrder.FirstOrDefault(question => question.Id == id);

    public Answer? FindAnswer(string? id) => Answers.FirstOrDefault(answer => answer.Id == id);

    /// <returns>Null if this question has not been asked.</returns>
    public Prediction? FindIn(ImmutableArray<Prediction> asked) => asked.FirstOrDefault(prediction => prediction.Id == Id);
}

/// <param name="Id">What to send.</param>
/// <param name="Text">Its words for people.</param>
internal sealed record Answer(string Id, string Text);
