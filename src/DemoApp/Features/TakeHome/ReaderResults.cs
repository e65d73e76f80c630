using DemoApp.Features.Operations.Model;
using DemoApp.Features.Room;
using DemoApp.Features.Room.Experiments;
using DemoApp.Features.Room.Questions;

namespace DemoApp.Features.TakeHome;

/// <summary>What the reader of the page to take home has predicted and measured, as sentences for each of the three takeaways.</summary>
/// <param name="Pods">The sentences below the first takeaway. Each list is empty if the reader has no such result.</param>
/// <param name="Timeouts">Those below the second.</param>
/// <param name="Failover">Those below the third.</param>
internal sealed record ReaderResults(ImmutableArray<string> Pods, ImmutableArray<string> Timeouts, ImmutableArray<string> Failover)
{
    public static ReaderResults Create(ImmutableArray<Guess> guesses, OwnResults own) => new(
        Pods: [.. DescribeGuess(guesses, Question.Pods)],
        Timeouts:
        [
            .. Describe("With the library's defaults", own.Find(ExperimentSlide.Defaults)),
            .. Describe("With a short timeout", own.Find(ExperimentSlide.Timeout)),
        ],
        Failover:
        [
            .. DescribeGuess(guesses, Question.Connections),
            .. Describe("Over your one connection", own.Find(ExperimentSlide.OneConnection)),
            .. DescribeBatch("Over ten connections", own.Batches.GetValueOrDefault(ExperimentSlide.OneConnection)),
        ]);

    private static string[] DescribeGuess(ImmutableArray<Guess> guesses, Question question)
    {
        if (guesses.FirstOrDefault(guess => guess.Asked.Id == question.Id) is not { } guess)
        {
            return [];
        }
        var own = guess.Own is null ? "" : $" You predicted “{guess.Own.Text}”.";
        return [$"The question was “{question.Text}”{own} {guess.Asked.Result}"];
    }

    private static string[] DescribeBatch(string client, Sample? sample)
    {
        if (sample is null)
        {
            return [];
        }
        var outcomes = ExperimentWords.CreateLegend(sample).Select(legend => legend.Text);
        return [$"{client}, you got {string.Join(", and ", outcomes)}."];
    }

    private static string[] Describe(string client, ExperimentResult? result) => result switch
    {
        null => [],
        { Outcome: ExperimentOutcome.Replied } => [$"{client}, you got a reply after {result.Wait}."],
        _ => [$"{client}, you waited {result.Wait} for an error."],
    };
}

/// <param name="Asked">A question that the outage has decided.</param>
/// <param name="Own">Null if the attendee has not answered it.</param>
internal sealed record Guess(Prediction Asked, Answer? Own);
