using System.Globalization;

namespace DemoApp.Features.Console;

/// <summary>One column of the speaker notes' running orders.</summary>
internal sealed record RunningOrder(int Minutes, ImmutableArray<TalkPart> Parts)
{
    private const string PartColumn = "part";

    /// <param name="rows">Each has a part's cells by heading. The headings of the orders are like "12 minutes".</param>
    public static IEnumerable<RunningOrder> Read(Dictionary<string, string>[] rows) =>
        from heading in rows[0].Keys
        where heading != PartColumn
        let minutes = int.Parse(heading.Split(' ')[0], CultureInfo.InvariantCulture)
        select new RunningOrder(minutes, [.. rows.Select(row => new TalkPart(row[PartColumn].Split(", "), ReadStart(row[heading])))]);

    private static int? ReadStart(string cell) =>
        TimeSpan.TryParseExact(cell, @"m\:ss", CultureInfo.InvariantCulture, out var start) ? (int)start.TotalSeconds : null;
}

/// <param name="Names">The titles of its acts, or the ids of its slides.</param>
/// <param name="StartSeconds">Null if the order leaves it out.</param>
internal sealed record TalkPart(string[] Names, int? StartSeconds);
