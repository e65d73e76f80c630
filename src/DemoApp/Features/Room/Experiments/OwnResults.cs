namespace DemoApp.Features.Room.Experiments;

/// <summary>An attendee's last result on each slide of one talk's experiment.</summary>
internal sealed record OwnResults(ImmutableDictionary<ExperimentSlide, ExperimentResult> BySlide)
{
    public static OwnResults None { get; } = new([]);

    /// <summary>The slides on which somebody at a desk has sent several requests at once.</summary>
    public ImmutableDictionary<ExperimentSlide, Sample> Batches { get; init; } = [];

    /// <returns>Null if the attendee has sent no request on that slide.</returns>
    public ExperimentResult? Find(ExperimentSlide slide) => BySlide.GetValueOrDefault(slide);

    public OwnResults With(ExperimentSlide slide, ExperimentResult result) => this with { BySlide = BySlide.SetItem(slide, result) };

    /// <returns>What the attendee's phone shows. Null if they have sent no request on that slide.</returns>
    public ExperimentReply? Describe(ExperimentSlide slide) => Find(slide) is { } result
        ? new(slide.Id, result.Outcome, result.WaitedMs, result.Wait, slide.Title, slide.PhoneWords(result, this))
        : null;
}

/// <summary>The result of an attendee's request, and what their phone says about it.</summary>
/// <param name="Slide">The slide on which the request began. The talk may have moved on since.</param>
/// <param name="Outcome">Whether Redis replied.</param>
/// <param name="WaitedMs">The time that the server waited for the reply or the error, in milliseconds.</param>
/// <param name="Wait">The same for people, such as "5.5 s".</param>
/// <param name="Title">The heading above the stopwatch.</param>
/// <param name="Sentence">The text below it.</param>
internal sealed record ExperimentReply(
    string Slide, ExperimentOutcome Outcome, double WaitedMs, string Wait, string Title, string Sentence);
