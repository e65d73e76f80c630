using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Room;
using DemoApp.Features.Room.Experiments;
using DemoApp.Features.Room.Questions;

namespace DemoApp.Features.TakeHome;

/// <summary>Adds what one attendee has predicted and measured to the three takeaways. It says nothing that was not observed.</summary>
internal static class OwnTakeaways
{
    /// <param name="ending">Null once the screens have moved on. The takeaways are then those of the usual outage.</param>
    public static ImmutableArray<OwnTakeaway> Create(Ending? ending, ImmutableArray<Guess> guesses, OwnResults own)
    {
        var headlines = ending is { Takeaways.Length: 3 } ? ending.Takeaways : Takeaways.Usual;
        var (defaults, timeout) = (own.Find(ExperimentSlide.Defaults), own.Find(ExperimentSlide.Timeout));
        var (oneConnection, hedging) = (own.Find(ExperimentSlide.OneConnection), own.Find(ExperimentSlide.Hedging));
        return
        [
            new(headlines[0], [.. DescribeGuess(guesses, Question.Pods)],
                "Kubernetes only knows that a pod runs. To know whether the database works, ask the database:",
                [new("await database.PingAsync();", IsNew: false)]),
            new(headlines[1], [.. Describe("With the library's defaults", defaults), .. Describe("With a timeout", timeout)],
                "A database that is silent sends no error, so the caller has to stop waiting. Polly can do that for any call:",
                ExperimentSlide.Timeout.Code),
            new(headlines[2],
                [
                    .. DescribeGuess(guesses, Question.Connections), .. Describe("Over your one connection", oneConnection),
                    .. Describe("With hedging", hedging),
                ],
                "A Service chooses a database for each connection, and may choose a silent one. Hedging sends a slow request again, over "
                    + "another connection. Use it only for a command that may run twice:",
                ExperimentSlide.Hedging.Code),
        ];
    }

    private static IEnumerable<string> DescribeGuess(ImmutableArray<Guess> guesses, Question question) =>
        guesses.FirstOrDefault(guess => guess.Asked.Id == question.Id) switch
        {
            null => [],
            { Own: null } guess => [guess.Asked.Result!],
            var guess => [$"You predicted “{guess.Own.Text}”. {guess.Asked.Result}"],
        };

    private static IEnumerable<string> Describe(string client, ExperimentResult? result) => result switch
    {
        null => [],
        { Outcome: ExperimentOutcome.Replied } => [$"{client}, you got a reply after {result.Wait}."],
        _ => [$"{client}, you waited {result.Wait} for an error."],
    };
}

/// <param name="Asked">A question that the outage has decided.</param>
/// <param name="Own">Null if the attendee has not answered it.</param>
internal sealed record Guess(Prediction Asked, Answer? Own);

/// <param name="Observed">What happened in this outage, and to this attendee.</param>
/// <param name="Advice">Leads to the C#.</param>
/// <param name="Code">Has the lines around the new one too, because that does not work without them.</param>
internal sealed record OwnTakeaway(string Headline, ImmutableArray<string> Observed, string Advice, ImmutableArray<CodeLine> Code);
