using DemoApp.Features.Room.Experiments;
using DemoApp.Features.Room.Questions;

namespace DemoApp.Features.Room;

/// <summary>Fills and merges the room's fields of the record that replicas exchange.</summary>
internal sealed class RoomExchange(RoomPredictions predictions, ExperimentRunner experiment)
{
    public T Fill<T>(T record) where T : RoomShare
    {
        var (earlier, latest) = ShareAnswers();
        return record with { Answers = latest, EarlierAnswers = earlier, Experiment = experiment.Share };
    }

    /// <param name="published">The records of all other replicas, also of those that have gone.</param>
    public void Merge(IReadOnlyList<RoomShare> published)
    {
        predictions.Merge([.. published.SelectMany(peer => new[] { peer.EarlierAnswers, peer.Answers }).OfType<AnswerShare>()]);
        experiment.Merge(published.Select(peer => peer.Experiment).OfType<ExperimentShare>());
    }

    /// <summary>By the time that two questions' answers outgrow a ConfigMap, those to the first have long been exchanged.</summary>
    private (AnswerShare? Earlier, AnswerShare? Latest) ShareAnswers() => predictions.Shares switch
    {
        [var first, var second] when first.Count + second.Count <= LastValues<string>.MaxAttendees => (first, second),
        var shares => (null, shares.LastOrDefault()),
    };
}

/// <summary>The room's fields of a replica's record.</summary>
internal abstract record RoomShare
{
    /// <summary>The answers to the room's question. Null while there is none.</summary>
    public AnswerShare? Answers { get; init; }

    /// <summary>The answers to the question before it. A replica that has stalled may not have published the last ones yet.</summary>
    public AnswerShare? EarlierAnswers { get; init; }

    /// <summary>The results on the slide of the experiment that is shown. Null while there is none.</summary>
    public ExperimentShare? Experiment { get; init; }

    /// <summary>Whether it has something that cannot wait for the next heartbeat.</summary>
    public bool HasNewsSince(RoomShare published) =>
        (EarlierAnswers, Answers, Experiment?.Counts) != (published.EarlierAnswers, published.Answers, published.Experiment?.Counts);
}
