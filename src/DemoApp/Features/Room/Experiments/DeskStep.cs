namespace DemoApp.Features.Room.Experiments;

/// <summary>How the console's guide offers an experiment to somebody who is alone.</summary>
/// <param name="Button">The label of the filled button.</param>
/// <param name="Invitation">Says what the button is for, without giving the outcome away.</param>
/// <param name="Requests">How many requests one press sends. Each keeps its own connection, if the client has several.</param>
internal sealed record DeskStep(string Button, string Invitation, int Requests = 1)
{
    public const int MaxRequests = 10;

    /// <summary>Each sender asks again until it has a reply, for this long at most. With null, it asks once.</summary>
    public TimeSpan? RepeatsFor { get; init; }
}
