using System.Buffers;
using System.Buffers.Binary;
using System.Text;
using DemoApp.Lab.Database.ActiveActive.DataTypes;

namespace DemoApp.Lab.Database.ActiveActive.Codecs;

/// <summary>
/// Writes the payload of one record: version, kind, the names of the replicas it speaks of, then the body with short numbers. Reused.
/// </summary>
internal sealed class WireWriter
{
    /// <summary>3 added lists, 4 Redis' geo scores, and 5 string patches and sparse HyperLogLogs.</summary>
    public const byte Version = 5;

    private const int LongestFiller = 100;

    private readonly ArrayBufferWriter<byte> head = new(64);
    private readonly List<ReplicaId> replicas = [];
    private readonly List<(int At, byte[] Value)> large = [];
    private byte[] body = new byte[256];
    private ulong lastTime;

    /// <summary>Bytes gathered since the last <see cref="Flush"/>, without large values.</summary>
    public int Length { get; private set; }

    public void Number(ulong value) => Length += Put(Room(10), value);

    public void Number(long value) => Number((ulong)((value << 1) ^ (value >> 63)));

    public void Count(int value) => Number((ulong)value);

    /// <summary>A time of the clock: as what it is later than the one before it in the record, which most often is one byte.</summary>
    public void Time(ulong value)
    {
        Number((long)(value - lastTime));
        lastTime = value;
    }

    public void Fixed(long bits)
    {
        BinaryPrimitives.WriteInt64LittleEndian(Room(8), bits);
        Length += 8;
    }

    public void Byte(byte value)
    {
        Room(1)[0] = value;
        Length++;
    }

    public void Bytes(ReadOnlySpan<byte> value)
    {
        Count(value.Length);
        value.CopyTo(Room(value.Length));
        Length += value.Length;
    }

    /// <summary>The bytes of a value. A large one is not copied.</summary>
    public void Value(in Content content)
    {
        if (content.Large is { } value)
        {
            Count(value.Length);
            large.Add((Length, value));
        }
        else
        {
            Bytes(content.Bytes);
        }
    }

    public void Replica(ReplicaId replica)
    {
        var index = replicas.IndexOf(replica);
        if (index < 0)
        {
            index = replicas.Count;
            replicas.Add(replica);
        }

        Count(index);
    }

    public void Dot(Dot dot)
    {
        Replica(dot.Replica);
        Number((ulong)dot.Sequence);
    }

    public void Dots(IReadOnlyCollection<Dot> dots)
    {
        Count(dots.Count);
        foreach (var dot in dots)
        {
            Dot(dot);
        }
    }

    public void Vector(VersionVector vector)
    {
        Count(vector.Entries.Length);
        foreach (var (replica, sequence) in vector.Entries)
        {
            Dot(new Dot(replica, sequence));
        }
    }

    /// <summary>Writes what was gathered as one record and starts anew.</summary>
    /// <param name="to">Gets the record.</param>
    /// <param name="kind">Of the record.</param>
    /// <param name="before">
    /// How many bytes are to come before the first large value, the record's header included; fewer are made up for. Null: as it comes.
    /// </param>
    public void Flush(IBufferWriter<byte> to, RecordKind kind, int? before = null)
    {
        if (before is not null && large.Count > 0)
        {
            FillUpTo(before.Value);
        }

        head.ResetWrittenCount();
        var span = head.GetSpan(12);
        span[0] = Version;
        span[1] = (byte)kind;
        head.Advance(2 + Put(span[2..], (ulong)replicas.Count));
        foreach (var replica in replicas)
        {
            var length = Encoding.UTF8.GetByteCount(replica.Name);
            span = head.GetSpan(10 + length);
            var at = Put(span, (ulong)length);
            head.Advance(at + Encoding.UTF8.GetBytes(replica.Name, span[at..]));
        }

        if (large.Count == 0)
        {
            RecordCodec.Write(to, head.WrittenSpan, body.AsSpan(0, Length));
        }
        else
        {
            WriteLarge(to);
        }

        (Length, lastTime) = (0, 0);
        replicas.Clear();
    }

    /// <summary>Names of replicas that the record does not speak of: readers pass over them.</summary>
    private void FillUpTo(int before)
    {
        var missing = before - RecordCodec.HeaderLength - 3 - large[0].At - replicas.Sum(replica => 1 + Encoding.UTF8.GetByteCount(replica.Name));
        while (missing > 1)
        {
            // Each takes a byte for its length, and one byte must not be left over.
            var length = Math.Min(missing - 1, missing - 1 == LongestFiller + 1 ? LongestFiller - 1 : LongestFiller);
            replicas.Add(ReplicaId.Of(new string('-', length)));
            missing -= 1 + length;
        }
    }

    private void WriteLarge(IBufferWriter<byte> to)
    {
        var length = head.WrittenCount + Length + large.Sum(beside => beside.Value.Length);
        var (sum, at) = (RecordCodec.Checksum(length, head.WrittenSpan), 0);
        foreach (var (place, value) in large)
        {
            sum = Crc32C.Append(Crc32C.Append(sum, body.AsSpan(at, place - at)), value);
            at = place;
        }

        RecordCodec.WriteHeader(to, length, Crc32C.Append(sum, body.AsSpan(at, Length - at)));
        to.Write(head.WrittenSpan);
        at = 0;
        foreach (var (place, value) in large)
        {
            to.Write(body.AsSpan(at, place - at));
            to.WriteValue(value);
            at = place;
        }

        to.Write(body.AsSpan(at, Length - at));
        large.Clear();
    }

    private Span<byte> Room(int count)
    {
        if (body.Length - Length < count)
        {
            Array.Resize(ref body, Math.Max(body.Length * 2, Length + count));
        }

        return body.AsSpan(Length);
    }

    private static int Put(Span<byte> to, ulong value)
    {
        var length = 0;
        while (value >= 0x80)
        {
            to[length++] = (byte)(value | 0x80);
            value >>= 7;
        }

        to[length++] = (byte)value;
        return length;
    }
}
