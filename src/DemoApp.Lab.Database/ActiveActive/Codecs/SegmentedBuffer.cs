using System.Buffers;

namespace DemoApp.Lab.Database.ActiveActive.Codecs;

/// <summary>A reusable buffer that copies small writes into one array and references large values without copying them.</summary>
internal sealed class SegmentedBuffer : IValueSink
{
    private const int InitialCapacity = 16 * 1024;
    private const int MaxRetainedCapacity = 1 << 20;

    private readonly List<(int At, byte[] Value)> attachments = [];
    private byte[] bytes = new byte[InitialCapacity];

    /// <summary>The number of bytes in the array; attached values do not count.</summary>
    public int Length { get; private set; }

    public bool HasAttachments => attachments.Count > 0;

    /// <summary>The bytes of the array, without attached values.</summary>
    public Span<byte> Span => bytes.AsSpan(0, Length);

    /// <summary>The whole content in order, attached values included.</summary>
    public IReadOnlyList<ReadOnlyMemory<byte>> Segments
    {
        get
        {
            var (segments, at) = (new List<ReadOnlyMemory<byte>>(), 0);
            foreach (var (offset, value) in attachments)
            {
                segments.Add(bytes.AsMemory(at, offset - at));
                segments.Add(value);
                at = offset;
            }

            segments.Add(bytes.AsMemory(at, Length - at));
            return segments;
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

    public void Attach(byte[] value) => attachments.Add((Length, value));

    /// <summary>Returns true if the value is the only attachment, and is attached at this offset.</summary>
    public bool HasSingleAttachment(byte[] value, int offset) => attachments is [var (at, only)] && at == offset && only == value;

    /// <summary>
    /// Counts the bytes from an offset of the array on, attached values included. A value attached exactly at the offset belongs to the
    /// preceding bytes.
    /// </summary>
    public int LengthFrom(int offset)
    {
        var length = Length - offset;
        foreach (var (at, value) in attachments)
        {
            length += at > offset ? value.Length : 0;
        }

        return length;
    }

    /// <summary>Extends a CRC-32C over the bytes that <see cref="LengthFrom"/> counts.</summary>
    public uint AppendChecksum(uint sum, int from)
    {
        foreach (var (at, value) in attachments)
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
        foreach (var (offset, value) in attachments)
        {
            to.Write(Span[at..offset]);
            to.WriteValue(value);
            at = offset;
        }

        to.Write(Span[at..]);
    }

    public void Clear()
    {
        Length = 0;
        attachments.Clear();
        bytes = bytes.Length > MaxRetainedCapacity ? new byte[InitialCapacity] : bytes;
    }

    public void Reserve(int count)
    {
        if (bytes.Length - Length < Math.Max(count, 1))
        {
            Array.Resize(ref bytes, Math.Max(bytes.Length * 2, Length + count));
        }
    }
}
