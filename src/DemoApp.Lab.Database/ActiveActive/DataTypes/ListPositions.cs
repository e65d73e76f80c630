using System.Buffers.Binary;
using System.Text;
using DemoApp.Lab.Database.ActiveActive.Codecs;

namespace DemoApp.Lab.Database.ActiveActive.DataTypes;

/// <summary>
/// Generates the ids of list elements by fractional indexing: the byte order of the ids is the order of the list, and a new id fits between
/// any two. An id ends with the time and replica that created it, so ids are unique, and of two concurrent insertions at one position the
/// earlier comes first. Elements of one command stay adjacent.
/// </summary>
internal static class ListPositions
{
    private const ulong Middle = 1UL << 63;
    private const int NumberLength = sizeof(ulong);

    /// <summary>A stamp consists of the time and a hash of the replica's name.</summary>
    private const int StampLength = sizeof(ulong) + sizeof(uint);

    /// <summary>Ids that are created together differ by an index of this many bytes.</summary>
    private const int IndexLength = 3;

    /// <param name="before">The id of the preceding element, or null at the front.</param>
    /// <param name="after">The id of the following element, or null at the back.</param>
    /// <param name="count">The number of ids to create.</param>
    /// <param name="stamp">Makes the ids unique, so it must not be reused.</param>
    public static byte[][] Between(byte[]? before, byte[]? after, int count, Stamp stamp)
    {
        var prefix = CreatePrefix(before, after);
        var (stampOffset, index) = (prefix.Length, count == 1 ? 0 : IndexLength);
        var replica = Crc32C.Of(Encoding.UTF8.GetBytes(stamp.Replica.Name));
        var ids = new byte[count][];
        for (var i = 0; i < count; i++)
        {
            var id = ids[i] = new byte[stampOffset + StampLength + index + 1];
            prefix.CopyTo(id, 0);
            BinaryPrimitives.WriteUInt64BigEndian(id.AsSpan(stampOffset), stamp.Time);
            BinaryPrimitives.WriteUInt32BigEndian(id.AsSpan(stampOffset + sizeof(ulong)), replica);
            if (count > 1)
            {
                (id[^4], id[^3], id[^2]) = ((byte)(i >> 16), (byte)(i >> 8), (byte)i);
            }

            // An id never ends with 0, because no id would fit directly before it.
            id[^1] = 1;
        }

        return ids;
    }

    /// <summary>
    /// Counts up or down at the ends of the list. Elsewhere it picks the shortest bytes between the neighbours that are no prefix of a
    /// later id.
    /// </summary>
    private static byte[] CreatePrefix(byte[]? before, byte[]? after) => (before, after) switch
    {
        (null, null) => Encode(Middle),
        ({ } last, null) => Encode(BinaryPrimitives.ReadUInt64BigEndian(last) + 1),
        (null, { } first) => Encode(BinaryPrimitives.ReadUInt64BigEndian(first) - 1),
        ({ } low, { } high) => Midpoint(low, high),
    };

    private static byte[] Encode(ulong number)
    {
        var bytes = new byte[NumberLength];
        BinaryPrimitives.WriteUInt64BigEndian(bytes, number);
        return bytes;
    }

    private static byte[] Midpoint(byte[] low, byte[] high)
    {
        var prefix = new List<byte>(low.Length + 1);
        for (var isBelow = false; ;)
        {
            var at = prefix.Count;
            var from = at < low.Length ? low[at] : 0;
            var to = isBelow ? 256 : high[at];
            if (to - from > 1)
            {
                prefix.Add((byte)(from + ((to - from) / 2)));
                return [.. prefix];
            }

            prefix.Add((byte)from);
            isBelow |= to > from;
        }
    }
}
