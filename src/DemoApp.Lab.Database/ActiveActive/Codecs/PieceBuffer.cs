using System.Buffers;

namespace DemoApp.Lab.Database.ActiveActive.Codecs;

/// <summary>Bytes in one array, and large values beside it, each with its place. Reused.</summary>
internal sealed class PieceBuffer : IValueSink
{
    private const int Initial = 16 * 1024;
    private const int Kept = 1 << 20;

    private readonly List<(int At, byte[] Value)> values = [];
    private byte[] bytes = new byte[Initial];

    /// <summary>Of the array, without the values beside it.</summary>
    public int Length { get; private set; }

    public bool HasValues => values.Count > 0;

    /// <summary>What is in the array.</summary>
    public Span<byte> Span => bytes.AsSpan(0, Length);

    /// <summary>All of it, in its order.</summary>
    public IReadOnlyList<ReadOnlyMemory<byte>> Pieces
    {
        get
        {
            var (pieces, at) = (new List<ReadOnlyMemory<byte>>(), 0);
            foreach (var (place, value) in values)
            {
                pieces.Add(bytes.AsMemory(at, place - at));
                pieces.Add(value);
                at = place;
            }

            pieces.Add(bytes.AsMemory(at, Length - at));
            return pieces;
        }
    }

    public void Advance(int count) => Length += count;

    public Span<byte> GetSpan(int sizeHint = 0)
    {
        Reserve(sizeHint);
        return bytes.AsSpan(Length);
    }

    public Memory<byte> GetMemory(int sizeHint = 0)
    {
        Reserve(sizeHint);
        return bytes.AsMemory(Length);
    }

    public void Attach(byte[] value) => values.Add((Length, value));

    /// <summary>True when this is the only value beside the array, at this place.</summary>
    public bool IsAround(byte[] value, int place) => values is [var (at, only)] && at == place && only == value;

    /// <summary>
    /// How many bytes there are from a place in the array on, those beside it included. A value at this very place ends what comes before.
    /// </summary>
    public int LengthFrom(int place)
    {
        var length = Length - place;
        foreach (var (at, value) in values)
        {
            length += at > place ? value.Length : 0;
        }

        return length;
    }

    /// <summary>Goes on with a checksum over what <see cref="LengthFrom"/> counts.</summary>
    public uint Sum(uint sum, int from)
    {
        foreach (var (at, value) in values)
        {
            if (at > from)
            {
                sum = Crc32C.Append(Crc32C.Append(sum, bytes.AsSpan(from, at - from)), value);
                from = at;
            }
        }

        return Crc32C.Append(sum, bytes.AsSpan(from, Length - from));
    }

    public void CopyTo(IBufferWriter<byte> to)
    {
        var at = 0;
        foreach (var (place, value) in values)
        {
            to.Write(Span[at..place]);
            to.WriteValue(value);
            at = place;
        }

        to.Write(Span[at..]);
    }

    public void Clear()
    {
        Length = 0;
        values.Clear();
        bytes = bytes.Length > Kept ? new byte[Initial] : bytes;
    }

    /// <summary>Makes room for so many more bytes.</summary>
    public void Reserve(int count)
    {
        if (bytes.Length - Length < Math.Max(count, 1))
        {
            Array.Resize(ref bytes, Math.Max(bytes.Length * 2, Length + count));
        }
    }
}
