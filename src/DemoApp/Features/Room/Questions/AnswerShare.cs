using DemoApp.Features.Operations.Model;

namespace DemoApp.Features.Room.Questions;

/// <summary>All the answers to one question that a replica knows, as it tells the others.</summary>
/// <param name="OpenedAt">The <see cref="Prediction.OpenedAt"/> of that question.</param>
/// <param name="Answers">By the answer's id and then by the attendee's key, the milliseconds after which it was given.</param>
internal sealed record AnswerShare(DateTimeOffset OpenedAt, IReadOnlyDictionary<string, Dictionary<string, long>> Answers)
{
    internal int Count => Answers.Values.Sum(attendees => attendees.Count);
}
