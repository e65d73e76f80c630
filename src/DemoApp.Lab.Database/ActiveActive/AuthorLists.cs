namespace DemoApp.Lab.Database.ActiveActive;

/// <summary>Writes to lists. Elements go by names of their own, so that a removal takes away exactly what its author saw.</summary>
internal static class AuthorLists
{
    /// <summary>LPUSH, RPUSH: each value goes to the end, one after another.</summary>
    public static void Push(this Author author, byte[] key, byte[][] values, bool atFront)
    {
        var order = author.Open(key)?.List?.Order;
        var (before, after) = atFront ? (null, order?.First) : (order?.Last, default(byte[]));
        // The last value that is pushed to the front is the first of the list.
        author.Insert(key, before, after, atFront && values.Length > 1 ? [.. values.Reverse()] : values);
    }

    /// <summary>LINSERT: at a place from 0 on.</summary>
    public static void Insert(this Author author, byte[] key, int index, byte[] value)
    {
        var order = author.Open(key)!.List!.Order!;
        author.Insert(key, index == 0 ? null : order[index - 1], index == order.Count ? null : order[index], [value]);
    }

    /// <summary>The elements from a place on.</summary>
    public static void TakeRange(this Author author, byte[] key, int index, int count)
    {
        if (author.Open(key)?.List?.Order is { } order)
        {
            author.Take(Part.List, key, order.Range(index, count));
        }
    }

    /// <summary>The values, in their order.</summary>
    public static IEnumerable<byte[]> ValuesOf(Elements list) => list.Values.Select(cell => CellValue.Text(cell));

    /// <summary>Names for a list that is made as a whole.</summary>
    public static CellWrite[] Named(this Author author, IReadOnlyList<byte[]> values) => author.Named(null, null, values);

    private static void Insert(this Author author, byte[] key, byte[]? before, byte[]? after, byte[][] values) =>
        author.Put(Part.List, key, author.Named(before, after, values));

    private static CellWrite[] Named(this Author author, byte[]? before, byte[]? after, IReadOnlyList<byte[]> values)
    {
        var names = ListPlaces.Between(before, after, values.Count, author.NextStamp());
        var writes = new CellWrite[names.Length];
        for (var i = 0; i < writes.Length; i++)
        {
            writes[i] = new(names[i], values[i]);
        }

        return writes;
    }
}
