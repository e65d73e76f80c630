using Element = System.Collections.Generic.KeyValuePair<byte[], DemoApp.Lab.Database.ActiveActive.DataTypes.Cell>;

namespace DemoApp.Lab.Database.ActiveActive.DataTypes;

/// <summary>
/// A list's cells, sorted by their names as bytes and found by name or by index. They are kept in blocks, so that a change in the middle
/// of a long list moves little. Queues work at the ends, which are found without a search. A cell that was found may be changed only until
/// the next is added, which may pack its block.
/// </summary>
internal sealed class ListOrder
{
    private const int BlockSize = 256;

    /// <summary>None is empty.</summary>
    private readonly List<ListBlock> blocks = [];

    public int Count { get; private set; }

    public byte[]? First => Count == 0 ? null : blocks[0].First;

    public byte[]? Last => Count == 0 ? null : blocks[^1].Elements[^1].Key;

    public IEnumerable<Element> All => blocks.SelectMany(block => block.Elements);

    public byte[] this[int index]
    {
        get
        {
            var (block, at) = Locate(index);
            return blocks[block].Elements[at].Key;
        }
    }

    /// <inheritdoc cref="ListBlock.Read"/>
    public IEnumerable<Element> Read() => blocks.SelectMany(block => block.Read());

    /// <summary>So many elements, from an index on.</summary>
    public Element[] Range(int index, int count)
    {
        var range = new Element[count];
        var (block, at) = Locate(index);
        for (var i = 0; i < count; i++)
        {
            range[i] = blocks[block].Elements[at];
            (block, at) = at + 1 < blocks[block].Count ? (block, at + 1) : (block + 1, 0);
        }

        return range;
    }

    public Cell? Find(ReadOnlySpan<byte> name) => Search(name) is (var block, >= 0 and var at) ? blocks[block].Elements[at].Value : null;

    /// <summary>True when there are elements both before and after the name.</summary>
    public bool Surrounds(ReadOnlySpan<byte> name) => Count > 1 && name.SequenceCompareTo(First) > 0 && name.SequenceCompareTo(Last) < 0;

    public bool TryAdd(byte[] name, Cell cell)
    {
        var (block, found) = Search(name);
        if (found >= 0)
        {
            return false;
        }

        (block, var at) = MakeRoom(block, ~found);
        blocks[block].Elements.Insert(at, new(name, cell));
        Count++;
        return true;
    }

    /// <returns>The cell that was removed, or null.</returns>
    public Cell? Remove(ReadOnlySpan<byte> name)
    {
        if (Search(name) is not (var block, >= 0 and var at))
        {
            return null;
        }

        var cell = blocks[block].Elements[at].Value;
        blocks[block].Elements.RemoveAt(at);
        Count--;
        if (blocks[block].Count == 0)
        {
            blocks.RemoveAt(block);
        }

        return cell;
    }

    /// <summary>How many come before the name, whether it is here or not.</summary>
    public int RankOf(ReadOnlySpan<byte> name)
    {
        var (block, found) = Search(name);
        var before = block < blocks.Count / 2 ? CountIn(0, block) : Count - CountIn(block, blocks.Count);
        return before + (found < 0 ? ~found : found);
    }

    public ListOrder Clone()
    {
        var copy = new ListOrder { Count = Count };
        copy.blocks.AddRange(blocks.Select(block => block.Clone()));
        return copy;
    }

    private int CountIn(int fromBlock, int untilBlock)
    {
        var count = 0;
        for (var block = fromBlock; block < untilBlock; block++)
        {
            count += blocks[block].Count;
        }

        return count;
    }

    /// <summary>The same position, in a block that is not full.</summary>
    private (int Block, int At) MakeRoom(int block, int at)
    {
        const int Half = BlockSize / 2;
        if (Count == 0)
        {
            blocks.Add(new([]));
        }

        var elements = blocks[block].Elements;
        if (elements.Count < BlockSize)
        {
            return (block, at);
        }

        if (at == 0 || (at == BlockSize && block == blocks.Count - 1))
        {
            // A queue that grows leaves full blocks behind.
            var end = at == 0 ? block : block + 1;
            blocks.Insert(end, new(new List<Element>(BlockSize)));
            if (blocks.Count > 3)
            {
                // Not the nearest: the next pops may need that one again.
                blocks[end == 0 ? 2 : ^3].Pack();
            }

            return (end, 0);
        }

        blocks.Insert(block + 1, new(elements[Half..]));
        elements.RemoveRange(Half, Half);
        return at <= Half ? (block, at) : (block + 1, at - Half);
    }

    /// <summary>Counts from the nearer end.</summary>
    private (int Block, int At) Locate(int index)
    {
        var (block, at) = index < Count / 2 ? (0, index) : (blocks.Count, index - Count);
        while (at < 0)
        {
            at += blocks[--block].Count;
        }

        while (at >= blocks[block].Count)
        {
            at -= blocks[block++].Count;
        }

        return (block, at);
    }

    /// <returns>As of a binary search: for a name that is not here, the complement of the position it would take.</returns>
    private (int Block, int Found) Search(ReadOnlySpan<byte> name)
    {
        var order = Count == 0 ? -1 : name.SequenceCompareTo(First);
        if (order <= 0)
        {
            return (0, order == 0 ? 0 : ~0);
        }

        order = name.SequenceCompareTo(Last);
        if (order >= 0)
        {
            return (blocks.Count - 1, order == 0 ? blocks[^1].Count - 1 : ~blocks[^1].Count);
        }

        var block = LastUpTo(name, blocks, static one => one.First);
        var at = LastUpTo(name, blocks[block].Elements, static element => element.Key);
        return (block, name.SequenceEqual(blocks[block].Elements[at].Key) ? at : ~(at + 1));
    }

    /// <summary>The index of the last item whose name is not after the given one. The first item's is not.</summary>
    private static int LastUpTo<T>(ReadOnlySpan<byte> name, List<T> items, Func<T, byte[]> nameOf)
    {
        var (low, high) = (0, items.Count - 1);
        while (low < high)
        {
            var middle = (low + high + 1) / 2;
            (low, high) = name.SequenceCompareTo(nameOf(items[middle])) >= 0 ? (middle, high) : (low, middle - 1);
        }

        return low;
    }
}
