namespace DemoApp.Features.Room.Experiments;

/// <summary>Reads each slide's code from the regions of ExperimentClients.cs, so that the room sees the code that runs.</summary>
internal static class ExperimentCode
{
    private const string RegionStart = "#region ";
    private const string NewMark = " // new";

    private static readonly ILookup<string, CodeLine> BySlide = ReadRegions().ToLookup(found => found.Slide, found => found.Line);

    public static ImmutableArray<CodeLine> Read(string slide) => [.. BySlide[slide]];

    private static IEnumerable<(string Slide, CodeLine Line)> ReadRegions()
    {
        using var source = new StreamReader(typeof(ExperimentCode).Assembly.GetManifestResourceStream("DemoApp.ExperimentClients.cs")!);
        string? slide = null;
        var indent = 0;
        while (source.ReadLine() is { } line)
        {
            if (line.TrimStart().StartsWith(RegionStart, StringComparison.Ordinal))
            {
                indent = line.IndexOf('#', StringComparison.Ordinal);
                slide = line[(indent + RegionStart.Length)..];
            }
            else if (line.Trim() == "#endregion")
            {
                slide = null;
            }
            else if (slide is not null)
            {
                var text = line[indent..].Replace(NewMark, "", StringComparison.Ordinal);
                yield return (slide, new(text, IsNew: line.EndsWith(NewMark, StringComparison.Ordinal)));
            }
        }
    }
}

/// <param name="Text">A line of C#, with its indent.</param>
/// <param name="IsNew">Whether this is the line that the slide is about. Each slide has one.</param>
internal sealed record CodeLine(string Text, bool IsNew);
