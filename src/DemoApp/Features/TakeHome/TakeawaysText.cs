namespace DemoApp.Features.TakeHome;

/// <summary>The page as the file that an attendee saves. Chromium blocks a download of HTML over plain HTTP, but allows text.</summary>
internal static class TakeawaysText
{
    public const string FileName = "redis-outage-takeaways.txt";

    /// <summary>The link holds the file, so it saves what the screen shows, even after DemoApp has moved on or ended.</summary>
    /// <remarks>The byte order mark tells a phone's viewer that the file is UTF-8.</remarks>
    public static string CreateDataUrl(IEnumerable<Block> blocks) =>
        $"data:text/plain;charset=utf-8,{Uri.EscapeDataString($"\uFEFF{Render(blocks)}")}";

    public static string Render(IEnumerable<Block> blocks)
    {
        string[] parts = [Underline(TakeawaysDocument.Title, '='), TakeawaysDocument.Subtitle, .. blocks.SelectMany(Render)];
        return $"{string.Join("\n\n", parts)}\n";
    }

    private static IEnumerable<string> Render(Block block) => block switch
    {
        Block.Heading heading => [$"\n{Underline(heading.Text, '-')}"],
        Block.Takeaway takeaway => [$"{takeaway.Number}. {takeaway.Text}"],
        Block.ToDo toDo => [$"\n[ ] {toDo.Text}"],
        Block.Paragraph paragraph => [paragraph.Text],
        Block.Observation observation => [$"> {observation.Text}"],
        // Code has no indent, because a directive such as #:package must begin its line.
        Block.Code code => [$"```\n{code.Text}\n```"],
        Block.Fold fold => [$"### {fold.Title}", .. fold.Blocks.SelectMany(Render)],
        Block.Download => [],
        Block.Link link => [link.Address],
    };

    private static string Underline(string text, char mark) => $"{text}\n{new string(mark, text.Length)}";
}
