namespace DemoApp.Features.Room.Experiments;

/// <summary>Reads the sources that DemoApp.csproj embeds below "code/", so that people see the code that runs.</summary>
internal static class ShownCode
{
    private const string RegionStart = "#region ";
    private const string NewMark = " // new";
    private const string Folder = "code/";

    private static readonly ILookup<string, CodeLine> ByRegion = typeof(ShownCode).Assembly.GetManifestResourceNames()
        .Where(name => name.StartsWith(Folder, StringComparison.Ordinal))
        .SelectMany(name => ReadRegions(name[Folder.Length..]))
        .ToLookup(found => found.Region, found => found.Line);

    /// <summary>Joins the regions of that name, with the regions inside them. A slide's regions have its id.</summary>
    public static ImmutableArray<CodeLine> ReadRegion(string name) => [.. ByRegion[name]];

    public static ImmutableArray<CodeLine> ReadFile(string file) => [.. ReadLines(file).Select(line => new CodeLine(line, IsNew: false))];

    private static IEnumerable<(string Region, CodeLine Line)> ReadRegions(string file)
    {
        var open = new Stack<(string Name, int Indent)>();
        foreach (var line in ReadLines(file))
        {
            if (line.TrimStart().StartsWith(RegionStart, StringComparison.Ordinal))
            {
                var indent = line.IndexOf('#', StringComparison.Ordinal);
                open.Push((line[(indent + RegionStart.Length)..], indent));
            }
            else if (line.Trim() == "#endregion")
            {
                open.Pop();
            }
            else
            {
                foreach (var (name, indent) in open)
                {
                    var text = line[indent..].Replace(NewMark, "", StringComparison.Ordinal);
                    yield return (name, new(text, IsNew: line.EndsWith(NewMark, StringComparison.Ordinal)));
                }
            }
        }
    }

    private static IEnumerable<string> ReadLines(string file)
    {
        using var source = new StreamReader(typeof(ShownCode).Assembly.GetManifestResourceStream(Folder + file)!);
        while (source.ReadLine() is { } line)
        {
            yield return line;
        }
    }
}

/// <param name="Text">A line of C#, with its indent.</param>
/// <param name="IsNew">Whether this is a line that the slide is about.</param>
internal sealed record CodeLine(string Text, bool IsNew);
