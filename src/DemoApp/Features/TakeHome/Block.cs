using DemoApp.Features.Room.Experiments;

namespace DemoApp.Features.TakeHome;

/// <summary>A part of the page to take home. <c>TakeawaysBlocks</c> renders it as HTML, and <see cref="TakeawaysText"/> as text.</summary>
internal closed record Block
{
    public sealed record Heading(string Text) : Block;

    public sealed record Takeaway(int Number, string Text) : Block;

    /// <summary>The heading of one thing to do, with a box to tick on paper.</summary>
    public sealed record ToDo(string Text) : Block;

    public sealed record Paragraph(string Text) : Block;

    /// <summary>What happened in this outage, and to this attendee.</summary>
    public sealed record Observation(string Text) : Block;

    public sealed record Code(ImmutableArray<CodeLine> Lines) : Block
    {
        public string Text => string.Join('\n', Lines.Select(line => line.Text));

        public static Code FromLine(string line) => new([new(line, IsNew: false)]);
    }

    /// <summary>The page shows its blocks only on request. The saved file always has them.</summary>
    public sealed record Fold(string Title, ImmutableArray<Block> Blocks) : Block;

    /// <summary>A link that saves a file by itself. The saved page leaves it out, so a <see cref="Code"/> must have the text too.</summary>
    /// <param name="Hint">What to do with the file before it can be used; null if nothing.</param>
    public sealed record Download(string Label, string FileName, string DataUrl, string? Hint) : Block;

    public sealed record Link(string Address) : Block;
}
