namespace DemoApp.Features.Room.Experiments;

/// <summary>An attendee's last result on each slide of one talk's experiment.</summary>
internal sealed record OwnResults(ImmutableDictionary<ExperimentSlide, ExperimentResult> BySlide)
{
    public static OwnResults None { get; } = new([]);

    /// <returns>Null if the attendee has sent no request on that slide.</returns>
    public ExperimentResult? Find(ExperimentSlide slide) => BySlide.GetValueOrDefault(slide);

    public OwnResults With(ExperimentSlide slide, ExperimentResult result) => new(BySlide.SetItem(slide, result));

    /// <summary>Words what the attendee's phone shows. No sentence names the cause of the outage, which may be hidden.</summary>
    /// <returns>Null if the attendee has sent no request on that slide.</returns>
    public ExperimentReply? Describe(ExperimentSlide slide)
    {
        if (Find(slide) is not { } result)
        {
            return null;
        }

        var sentence = result.Outcome == ExperimentOutcome.Replied ? DescribeReply(slide) : DescribeFailure(slide, result);
        return new(slide.Id, result.Outcome, result.WaitedMs, result.Wait, slide.Title, sentence);
    }

    private string DescribeReply(ExperimentSlide slide)
    {
        if (slide == ExperimentSlide.OneConnection)
        {
            return "Your connection gets a reply. Does your neighbour's?";
        }
        if (slide == ExperimentSlide.Hedging && Find(ExperimentSlide.OneConnection)?.Outcome == ExperimentOutcome.Failed)
        {
            return "The database replied. Over your one connection alone, you got no reply.";
        }
        return "The database replied.";
    }

    private string DescribeFailure(ExperimentSlide slide, ExperimentResult result)
    {
        if (slide == ExperimentSlide.OneConnection)
        {
            return "Your connection gets no reply. Does your neighbour's?";
        }
        if (slide == ExperimentSlide.Hedging)
        {
            return "No reply, over any of the connections that were tried.";
        }
        if (slide == ExperimentSlide.Timeout && Find(ExperimentSlide.Defaults) is { } defaults)
        {
            return $"No reply. With the defaults, you waited {defaults.Wait}.";
        }
        return $"No reply. You waited {result.Wait} for an error.";
    }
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
