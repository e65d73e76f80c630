using System.Buffers;
using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.ActiveActive.Codecs;
using DemoApp.Lab.Database.Files;

namespace DemoApp.Lab.Database.Writing;

/// <summary>Puts effects together to the records of one commit.</summary>
internal sealed class LogBuilder
{
    /// <summary>A record is read, sent and lost as a whole; a very large one would be too much of each.</summary>
    private const int Large = 64 * 1024;

    private readonly SegmentedBuffer buffer = new();
    private readonly WireWriter wire = new();
    private readonly List<(LogRecord Record, int Start, Effect[]? Large)> records = [];
    private int start = -1;
    private LogRecordKind kind;
    private long first;
    private int effects;
    private long time;

    public int Epoch { get; set; }

    /// <summary>
    /// Where a large value is to be in the file that begins with its record, see <see cref="StagedValue"/>; null: wherever it comes.
    /// </summary>
    public int? ValueAt { get; set; }

    public LogPosition Tail { get; set; }

    public bool IsEmpty => buffer.Length == 0;

    /// <summary>All records, as they are written.</summary>
    public SegmentedBuffer Bytes => buffer;

    /// <summary>Each with its place; those with a large value also with their effects.</summary>
    public IReadOnlyList<(LogRecord Record, int Start, Effect[]? Large)> Records => records;

    /// <summary>Of a record without a large value.</summary>
    public ReadOnlySpan<byte> PayloadOf(LogRecord record, int at) => buffer.Span.Slice(at + LogRecord.HeadLength, record.Length);

    /// <summary>Adds the effects of one command or transaction; they stay together.</summary>
    public void Add(LogRecordKind of, ReadOnlySpan<Effect> batch, long now)
    {
        if (batch.IsEmpty)
        {
            return;
        }

        var large = HasLarge(batch) ? batch.ToArray() : null;
        if (large is not null)
        {
            // It has a record of its own: who takes it over needs no bytes.
            End();
        }

        Begin(of, now);
        first = of is LogRecordKind.Own && effects == 0 ? batch[0].Dot.Sequence : first;
        effects += batch.Length;
        EffectCodec.Add(wire, batch);
        if (large is not null)
        {
            End(large);
        }
    }

    /// <summary>Adds what is encoded already.</summary>
    public void AddEncoded(LogRecordKind of, ReadOnlySpan<byte> batch, int count, long now)
    {
        Begin(of, now);
        Flush();
        effects += count;
        buffer.Write(batch);
    }

    /// <summary>Adds a record without effects.</summary>
    public void AddMarker(LogRecordKind of, long now)
    {
        End();
        Begin(of, now);
        End();
    }

    /// <summary>Ends the last record. What follows is another.</summary>
    public void End() => End(null);

    public void Clear()
    {
        records.Clear();
        buffer.Clear();
        start = -1;
    }

    private static bool HasLarge(ReadOnlySpan<Effect> batch)
    {
        foreach (var effect in batch)
        {
            foreach (var cell in effect.Cells)
            {
                if (cell.Content.Large is not null || cell.Patch?.Ranges.Any(range => ValueSink.IsLarge(range.Bytes)) == true)
                {
                    return true;
                }
            }
        }

        return false;
    }

    private void End(Effect[]? large)
    {
        if (start < 0)
        {
            return;
        }

        Flush();
        var length = buffer.LengthFrom(start) - LogRecord.HeadLength;
        var record = new LogRecord(kind, Epoch, Tail.Index + 1, first, effects, time, length, Tail.Checksum, 0).Seal(buffer, start);
        records.Add((record, start, large));
        Tail = record.Position;
        start = -1;
    }

    /// <summary>What was gathered is one record of effects.</summary>
    private void Flush()
    {
        if (wire.Length > 0)
        {
            wire.Flush(buffer, RecordKind.Effects, ValueAt - LogRecord.HeadLength);
        }
    }

    private void Begin(LogRecordKind of, long now)
    {
        if (start >= 0 && (of != kind || buffer.Length - start + wire.Length > Large))
        {
            End();
        }

        if (start < 0)
        {
            (start, kind, first, effects, time) = (buffer.Length, of, 0, 0, now);
            buffer.GetSpan(LogRecord.HeadLength);
            buffer.Advance(LogRecord.HeadLength);
        }
    }
}
