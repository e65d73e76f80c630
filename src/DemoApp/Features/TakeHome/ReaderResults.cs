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
        Pods: [.. DescribeGuess(guesses, Question.Pods, lead: "")],
        Timeouts: Join(
            DescribeWait("With the defaults", own.Find(ExperimentSlide.Defaults)),
            DescribeWait("With a short timeout", own.Find(ExperimentSlide.Timeout))),
        Failover:
        [
            .. DescribeGuess(guesses, Question.Connections, lead: "Which new connections get a reply? "),
            .. Join(DescribeFirstConnections(own), DescribeReconnect(own)),
        ]);

    private static ImmutableArray<string> Join(string? first, string? second) =>
        first is null && second is null ? [] : [$"{first} {second}".Trim()];

    private static string[] DescribeGuess(ImmutableArray<Guess> guesses, Question question, string lead)
    {
        if (guesses.FirstOrDefault(guess => guess.Asked.Id == question.Id) is not { } guess)
        {
            return [];
        }
        var own = guess.Own is null ? "" : $"You predicted “{guess.Own.Text}”. ";
        return [$"{lead}{own}{guess.Asked.Result}"];
    }

    /// <summary>A reply is left out. It may only mean that the database was repaired during the request.</summary>
    private static string? DescribeWait(string client, ExperimentResult? result) =>
        result is { HasReply: false } ? $"{client}, you waited {result.Wait} for an error." : null;

    private static string? DescribeFirstConnections(OwnResults own)
    {
        if (own.Batches.GetValueOrDefault(ExperimentSlide.OneConnection) is { } batch)
        {
            return $"{batch.Replied} of your {batch.Count} connections got a reply.";
        }
        return own.Find(ExperimentSlide.OneConnection) switch
        {
            null => null,
            { HasReply: true } => "Your first connection got a reply.",
            _ => "Your first connection got no reply.",
        };
    }

    private static string? DescribeReconnect(OwnResults own)
    {
        if (own.Batches.GetValueOrDefault(ExperimentSlide.Reconnect) is { } batch)
        {
            return $"Then the clients could reconnect. {ExperimentWords.DescribeTimeToReply(batch)}";
        }
        return own.Find(ExperimentSlide.Reconnect) switch
        {
            null => null,
            { HasReply: true } result => $"Once clients could reconnect, you got a reply in {result.Wait}.",
            _ => "Once clients could reconnect, your last request got no reply.",
        };
    }
}

/// <param name="Asked">A question that the outage has decided.</param>
/// <param name="Own">Null if the attendee has not answered it.</param>
internal sealed record Guess(Prediction Asked, Answer? Own);
