namespace DemoApp.Features.Room.Experiments;

/// <summary>Reads the sources that DemoApp.csproj embeds below "code/", so that people see the code that runs.</summary>
internal static class ShownCode
{
    private const string RegionStart = "#region ";
    private const string NewMark = " // new";

    private static readonly ILookup<string, CodeLine> ByRegion = ReadRegions("ExperimentClients.cs").Concat(ReadRegions("OneRedis.cs"))
        .ToLookup(found => found.Region, found => found.Line);

    /// <summary>Joins the regions of that name. A slide's regions have its id.</summary>
    public static ImmutableArray<CodeLine> ReadRegion(string name) => [.. ByRegion[name]];

    public static ImmutableArray<CodeLine> ReadFile(string file) => [.. ReadLines(file).Select(line => new CodeLine(line, IsNew: false))];

    private static IEnumerable<(string Region, CodeLine Line)> ReadRegions(string file)
    {
        string? region = null;
        var indent = 0;
        foreach (var line in ReadLines(file))
        {
            if (line.TrimStart().StartsWith(RegionStart, StringComparison.Ordinal))
            {
                indent = line.IndexOf('#', StringComparison.Ordinal);
                region = line[(indent + RegionStart.Length)..];
            }
            else if (line.Trim() == "#endregion")
            {
                region = null;
            }
            else if (region is not null)
            {
                var text = line[indent..].Replace(NewMark, "", StringComparison.Ordinal);
                yield return (region, new(text, IsNew: line.EndsWith(NewMark, StringComparison.Ordinal)));
            }
        }
    }

    private static IEnumerable<string> ReadLines(string file)
    {
        using var source = new StreamReader(typeof(ShownCode).Assembly.GetManifestResourceStream($"code/{file}")!);
        while (source.ReadLine() is { } line)
        {
            yield return line;
        }
    }
}

/// <param name="Text">A line of C#, with its indent.</param>
/// <param name="IsNew">Whether this is a line that the slide is about.</param>
internal sealed record CodeLine(string Text, bool IsNew);
