namespace DemoApp.Platform.Html;

/// <summary>The model of RoomCard.cshtml: an attendee's part of what the room sees, above the shop and the fail pages.</summary>
public sealed record RoomCardModel
{
    internal static RoomCardModel Empty { get; } = new();

    /// <summary>The shop to which a browser without JavaScript returns after it has sent the card's form.</summary>
    internal string? Site { get; init; }

    /// <summary>An open page asks for the card again when the feed names another version. A page that takes no part has it too.</summary>
    internal string? Version { get; init; }

    /// <summary>Null if this page has nothing to show.</summary>
    internal CardContent? Content { get; init; }

    /// <summary>Whether the browser has just sent the form of a question that was closed.</summary>
    internal bool WasAnswerLate { get; init; }

    /// <summary>Whether the page holds an unconfirmed request, which would be lost if the card led away from it.</summary>
    internal bool HoldsRequest { get; init; }
}

internal closed record CardContent;

internal sealed record QuestionCard(string Id, string Text, ImmutableArray<AnswerButton> Buttons) : CardContent;

internal sealed record AnswerButton(string Id, string Text, bool IsChosen);

/// <param name="Predicted">The attendee's answer, or null.</param>
/// <param name="Company">Says how many others chose that answer, to complete its sentence.</param>
/// <param name="Result">What happened and why. Null until that is known.</param>
internal sealed record ResultCard(string Question, string? Predicted, string Company, string? Result) : CardContent;

/// <param name="Last">Null until the attendee's first request on this slide has ended.</param>
internal sealed record StopwatchCard(string Slide, string Title, StopwatchReading? Last) : CardContent;

/// <param name="Outcome">It is replied or failed, as in the API.</param>
internal sealed record StopwatchReading(string Outcome, string Wait, string Sentence);

internal sealed record TakeawaysCard : CardContent;
