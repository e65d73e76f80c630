using DemoApp.Features.Room.Experiments;

namespace DemoApp.Features.TakeHome;

/// <summary>One part of the page to take home. <c>TakeawaysPage</c> renders it as HTML, and <see cref="TakeawaysText"/> as text.</summary>
internal closed record Block
{
    public sealed record Heading(string Text) : Block;

    public sealed record Paragraph(string Text) : Block;

    /// <summary>What happened in this outage, and to this attendee.</summary>
    public sealed record Observation(string Text) : Block;

    public sealed record Code(ImmutableArray<CodeLine> Lines) : Block;

    public sealed record Link(string Address) : Block;
}
