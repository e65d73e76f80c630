using System.Buffers;
using System.Buffers.Binary;

namespace DemoApp.Lab.Database.ActiveActive.Codecs;

/// <summary>
/// Records in a file or stream: mark, length, CRC32C of length and payload, payload. A damaged record is skipped and the next whole one is
/// found by its mark. (Bytes inside a damaged record that look like a whole one, checksum included, would be taken for it.)
/// </summary>
internal static class RecordCodec
{
    public const int HeaderLength = 12;

    /// <summary>More than any command can be long; a greater length is damage.</summary>
    public const int LongestPayload = 1 << 30;

    private static ReadOnlySpan<byte> Mark => [0xD5, 0xAA, 0x91, 0xE7];

    /// <summary>Writes a record whose payload comes in two pieces.</summary>
    public static void Write(IBufferWriter<byte> to, ReadOnlySpan<byte> payload, ReadOnlySpan<byte> more = default)
    {
        var length = payload.Length + more.Length;
        WriteHeader(to, length, Crc32C.Append(Checksum(length, payload), more));
        to.Write(payload);
        to.Write(more);
    }

    /// <summary>Writes the header of a record whose payload the caller writes.</summary>
    public static void WriteHeader(IBufferWriter<byte> to, int length, uint checksum)
    {
        var header = to.GetSpan(HeaderLength);
        Mark.CopyTo(header);
        BinaryPrimitives.WriteInt32LittleEndian(header[4..], length);
        BinaryPrimitives.WriteUInt32LittleEndian(header[8..], checksum);
        to.Advance(HeaderLength);
    }

    /// <summary>Moves <paramref name="position"/> behind the record it finds there, or over what is damaged.</summary>
    public static RecordState TryRead(ReadOnlySpan<byte> data, scoped ref int position, out ReadOnlySpan<byte> payload)
    {
        payload = default;
        var rest = data[position..];
        var state = Look(rest, out var length);
        if (state == RecordState.Whole)
        {
            payload = rest.Slice(HeaderLength, length);
            position += HeaderLength + length;
        }

        if (state != RecordState.Damaged)
        {
            return state;
        }

        var next = rest[1..].IndexOf(Mark);
        position = next < 0 ? data.Length : position + 1 + next;
        return RecordState.Damaged;
    }

    private static RecordState Look(ReadOnlySpan<byte> rest, out int length)
    {
        length = 0;
        var mark = Math.Min(rest.Length, Mark.Length);
        if (!rest[..mark].SequenceEqual(Mark[..mark]))
        {
            return RecordState.Damaged;
        }

        if (rest.Length < HeaderLength)
        {
            return RecordState.Incomplete;
        }

        length = BinaryPrimitives.ReadInt32LittleEndian(rest[4..]);
        if (length is < 0 or > LongestPayload)
        {
            return RecordState.Damaged;
        }

        if (rest.Length - HeaderLength < length)
        {
            return RecordState.Incomplete;
        }

        var sum = BinaryPrimitives.ReadUInt32LittleEndian(rest[8..]);
        return sum == Checksum(length, rest.Slice(HeaderLength, length)) ? RecordState.Whole : RecordState.Damaged;
    }

    /// <summary>Of the length as well: a record of zeros must not pass for whole.</summary>
    public static uint Checksum(int length, ReadOnlySpan<byte> payload)
    {
        Span<byte> bytes = stackalloc byte[sizeof(int)];
        BinaryPrimitives.WriteInt32LittleEndian(bytes, length);
        return Crc32C.Append(Crc32C.Of(bytes), payload);
    }
}

/// <summary>What a record holds. Written to files: never renumber.</summary>
internal enum RecordKind : byte
{
    Effects = 1,
    Context = 2,
    SnapshotHead = 3,
    SnapshotKey = 4,
    SnapshotEnd = 5,
}

/// <summary>What was found at a position of a file of records.</summary>
internal enum RecordState
{
    /// <summary>A whole record; the position is behind it.</summary>
    Whole,

    /// <summary>The end, or the beginning of a record whose rest is not there (yet); the position is unmoved.</summary>
    Incomplete,

    /// <summary>Bytes that are no record; the position is at the next mark, or at the end.</summary>
    Damaged,
}
