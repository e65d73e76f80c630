using System.Buffers.Binary;
using System.Text;
using DemoApp.Lab.Database.ActiveActive.Codecs;

namespace DemoApp.Lab.Database.ActiveActive.DataTypes;

/// <summary>
/// The names of a list's elements: their order as bytes is the order of the list, and between any two there is room for more. A name never
/// comes twice: it ends with the time and the replica that made it, so that of two sites' insertions at one place the earlier comes first.
/// Elements that one command pushes stay side by side.
/// </summary>
internal static class ListPlaces
{
    private const ulong Middle = 1UL << 63;
    private const int NumberLength = sizeof(ulong);

    /// <summary>Time, replica.</summary>
    private const int OwnLength = sizeof(ulong) + sizeof(uint);

    /// <summary>Of several, each has its number.</summary>
    private const int IndexLength = 3;

    /// <param name="before">The element that they follow; null: they are the first.</param>
    /// <param name="after">The element that follows them; null: they are the last.</param>
    /// <param name="count">How many names.</param>
    /// <param name="by">Not used for any other.</param>
    public static byte[][] Between(byte[]? before, byte[]? after, int count, Stamp by)
    {
        var place = Place(before, after);
        var (own, index) = (place.Length, count == 1 ? 0 : IndexLength);
        var replica = Crc32C.Of(Encoding.UTF8.GetBytes(by.Replica.Name));
        var names = new byte[count][];
        for (var i = 0; i < count; i++)
        {
            var name = names[i] = new byte[own + OwnLength + index + 1];
            place.CopyTo(name, 0);
            BinaryPrimitives.WriteUInt64BigEndian(name.AsSpan(own), by.Time);
            BinaryPrimitives.WriteUInt32BigEndian(name.AsSpan(own + sizeof(ulong)), replica);
            if (count > 1)
            {
                (name[^4], name[^3], name[^2]) = ((byte)(i >> 16), (byte)(i >> 8), (byte)i);
            }

            // None ends with 0: there would be no room before it.
            name[^1] = 1;
        }

        return names;
    }

    /// <summary>At the ends a number counts on; else the shortest bytes that are between the two, and that no name after them begins with.</summary>
    private static byte[] Place(byte[]? before, byte[]? after) => (before, after) switch
    {
        (null, null) => Number(Middle),
        ({ } last, null) => Number(BinaryPrimitives.ReadUInt64BigEndian(last) + 1),
        (null, { } first) => Number(BinaryPrimitives.ReadUInt64BigEndian(first) - 1),
        ({ } low, { } high) => Middling(low, high),
    };

    private static byte[] Number(ulong number)
    {
        var bytes = new byte[NumberLength];
        BinaryPrimitives.WriteUInt64BigEndian(bytes, number);
        return bytes;
    }

    private static byte[] Middling(byte[] low, byte[] high)
    {
        var place = new List<byte>(low.Length + 1);
        for (var isBelow = false; ;)
        {
            var at = place.Count;
            var from = at < low.Length ? low[at] : 0;
            var to = isBelow ? 256 : high[at];
            if (to - from > 1)
            {
                place.Add((byte)(from + ((to - from) / 2)));
                return [.. place];
            }

            place.Add((byte)from);
            isBelow |= to > from;
        }
    }
}
