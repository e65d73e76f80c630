using DemoApp.Lab.Database.ActiveActive.DataTypes;

namespace DemoApp.Lab.Database.ActiveActive;

/// <summary>RENAME and COPY: what can be seen under one name is written under the other, as it stands.</summary>
internal static class AuthorRename
{
    public static void Rename(this Author author, byte[] from, byte[] to)
    {
        if (!from.AsSpan().SequenceEqual(to) && author.Open(from) is { LiveParts: > 0 } state)
        {
            author.Copy(from, to);
            author.End(state);
        }
    }

    public static void Copy(this Author author, byte[] from, byte[] to)
    {
        var state = author.Open(from)!;

        var part = Visible.PartOf(state, author.Replica.Clock.Now);
        var expiry = state.ExpireAt == ExpiryChange.Never ? ExpiryWrite.Clear : ExpiryWrite.Until(state.ExpireAt);
        if (part == Part.HyperLogLog)
        {
            author.Raise(to, [.. state.HyperLogLog!.Registers!.NonZero()], expiry, replaces: true);
        }
        else
        {
            author.Replace(part, to, Contents(author, state, part), expiry);
        }
    }

    private static CellWrite[] Contents(Author author, KeyState state, Part part) => part == Part.Text
        ? [new CellWrite([], CellValue.Text(state.Text!))]
        : part == Part.List ? author.CreateElements([.. AuthorLists.GetValues(state.List!)])
        : [.. state.ElementsOf(part)!.Cells.Where(cell => cell.Value.IsLive).Select(cell => Copy(part, cell.Key, cell.Value))];

    private static CellWrite Copy(Part part, byte[] element, Cell cell) => part switch
    {
        Part.Hash => new CellWrite(element, CellValue.Text(cell)),
        Part.SortedSet => new CellWrite(element, null, CellValue.Score(cell), cell.Shown?.Content.IsLegacyScore == true),
        _ => new CellWrite(element),
    };
}
