namespace DemoApp.Features.Operations.Model;

/// <summary>Whether the room has to find the cause of each outage. Its released section is <c>Story</c>.</summary>
internal sealed record CauseOptions
{
    public bool Hidden { get; init; }
}
