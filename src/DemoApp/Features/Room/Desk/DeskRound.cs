using DemoApp.Features.Operations.Model;
using DemoApp.Features.Room.Experiments;
using DemoApp.Features.Room.Questions;

namespace DemoApp.Features.Room.Desk;

/// <summary>What somebody at a desk is asked and has tried in one outage. It begins before that outage, with the first question.</summary>
internal sealed record DeskRound(string Cluster)
{
    /// <summary>When its incident began. Null until then.</summary>
    public DateTimeOffset? BeganAt { get; init; }

    public ImmutableArray<Prediction> Asked { get; init; } = [];

    public ImmutableDictionary<Question, Answer> Answers { get; init; } = [];

    /// <summary>The latest requests on each slide. Their results count only together, so that half of them never pass for all.</summary>
    public ImmutableDictionary<ExperimentSlide, Task<Sample>> Sent { get; init; } = [];

    public bool HasTakenPart => !Answers.IsEmpty || !Sent.IsEmpty;

    public OwnResults Results => Sent.Keys.Aggregate(OwnResults.None, (own, slide) => FindSample(slide) switch
    {
        { Results: [] } => own,
        { Results: [var only] } => own.With(slide, only),
        var several => own with { Batches = own.Batches.SetItem(slide, several) },
    });

    public bool IsWaiting(ExperimentSlide slide) => Sent.GetValueOrDefault(slide) is { IsCompleted: false };

    /// <returns>An empty sample until the slide's requests have ended.</returns>
    public Sample FindSample(ExperimentSlide slide) =>
        Sent.GetValueOrDefault(slide) is { IsCompletedSuccessfully: true } ended ? ended.Result : new([], Party.Desk);
}
