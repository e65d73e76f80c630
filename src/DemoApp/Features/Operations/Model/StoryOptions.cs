namespace DemoApp.Features.Operations.Model;

/// <summary>The settings in the section <c>Story</c>.</summary>
internal sealed record StoryOptions
{
    public bool Hidden { get; init; }
}
