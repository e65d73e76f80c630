using DemoApp.Lab.Database.ActiveActive.DataTypes;

namespace DemoApp.Lab.Database.ActiveActive;

/// <summary>
/// Writes to lists. Elements go by names of their own, so that a removal takes away exactly what its author saw. An effect lists them in the
/// order in which they are pushed or popped: each is then at an end when its turn comes, where no search is needed.
/// </summary>
internal static class AuthorLists
{
    /// <summary>LPUSH, RPUSH: each value goes to the end, one after another.</summary>
    public static void Push(this Author author, byte[] key, byte[][] values, bool atFront)
    {
        var order = author.Open(key)?.List?.Order;
        var (before, after) = atFront ? (null, order?.First) : (order?.Last, default(byte[]));
        // The last value that is pushed to the front is the first of the list.
        author.Put(Part.List, key, author.Named(before, after, values, descending: atFront));
    }

    /// <summary>LINSERT: at a place from 0 on.</summary>
    public static void Insert(this Author author, byte[] key, int index, byte[] value)
    {
        var order = author.Open(key)!.List!.Order!;
        author.Put(Part.List, key, author.Named(index == 0 ? null : order[index - 1], index == order.Count ? null : order[index], [value]));
    }

    /// <summary>The elements from a place on.</summary>
    public static void TakeRange(this Author author, byte[] key, int index, int count)
    {
        if (author.Open(key)?.List?.Order is { } order)
        {
            var changes = Array.ConvertAll(order.Range(index, count), one => new CellChange { Element = one.Key, Removed = one.Value.Dots() });
            if (index > 0)
            {
                Array.Reverse(changes);
            }

            author.Write(Part.List, key, changes, null);
        }
    }

    /// <summary>The values, in their order.</summary>
    public static IEnumerable<byte[]> ValuesOf(Elements list) => list.Values.Select(cell => CellValue.Text(cell));

    /// <summary>Names for a list that is made as a whole.</summary>
    public static CellWrite[] Named(this Author author, IReadOnlyList<byte[]> values) => author.Named(null, null, values);

    private static CellWrite[] Named(this Author author, byte[]? before, byte[]? after, IReadOnlyList<byte[]> values, bool descending = false)
    {
        var names = ListPlaces.Between(before, after, values.Count, author.NextStamp());
        var writes = new CellWrite[names.Length];
        for (var i = 0; i < writes.Length; i++)
        {
            writes[i] = new(names[descending ? ^(i + 1) : i], values[i]);
        }

        return writes;
    }
}
