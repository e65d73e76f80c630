using Microsoft.Win32.SafeHandles;

namespace DemoApp.Lab.Database.Files;

/// <summary>Goes through the logs of a volume while its owner writes on, and picks the own records behind a sequence.</summary>
/// <param name="volume">Its directory; it may become another's, whose logs hold the same records.</param>
internal sealed class LogReader(Func<string> volume) : IDisposable
{
    private readonly byte[] chunk = new byte[1 << 20];
    private SafeFileHandle? file;
    private long fileIndex = -1;
    private long offset;
    private string directory = "";
    private long last;
    private (long Index, long Offset) closed;

    /// <summary>Some records behind the sequence, in order; none when the end is reached for now.</summary>
    /// <param name="sequence">The last that is known.</param>
    /// <param name="written">The last that counts: what comes after it may still be taken back.</param>
    public IReadOnlyList<OutgoingRecord> Next(long sequence, long written)
    {
        last = written;
        if (volume() is var now && now != directory)
        {
            file?.Dispose();
            (file, fileIndex, directory, closed) = (null, -1, now, default);
        }

        var found = new List<OutgoingRecord>();
        while (found.Count == 0)
        {
            if (file is null && !OpenNext())
            {
                break;
            }

            if (ReadChunk(sequence, found) == 0)
            {
                if (!VolumeFiles.Logs(directory).Any(index => index > fileIndex))
                {
                    break;
                }

                // Once a newer log is there, this one grows no more: what came between is read before it is left.
                if (ReadChunk(sequence, found) == 0)
                {
                    file!.Dispose();
                    file = null;
                }
            }
        }

        return found;
    }

    /// <summary>Closes the file, because an open one keeps its space after it is deleted. The next read opens it again.</summary>
    public void Close()
    {
        if (file is not null)
        {
            file.Dispose();
            file = null;
            closed = (fileIndex, offset);
            fileIndex--;
        }
    }

    public void Dispose() => file?.Dispose();

    private int ReadChunk(long sequence, List<OutgoingRecord> found)
    {
        var data = chunk.AsSpan(0, RandomAccess.Read(file!, chunk, offset));
        var used = 0;
        while (LogRecord.TryRead(data[used..], out var record) is var reading && reading is not LogReading.Incomplete)
        {
            if (reading is LogReading.Damaged)
            {
                used += 1 + LogRecord.FindMark(data[(used + 1)..]);
                continue;
            }

            if (IsTooNew(record))
            {
                break;
            }

            if (record.Kind is LogRecordKind.Own && record.Last > sequence)
            {
                found.Add(new OutgoingRecord(record, data.Slice(used + LogRecord.HeadLength, record.Length).ToArray()));
            }

            used += LogRecord.HeadLength + record.Length;
        }

        if (used == 0 && data.Length == chunk.Length)
        {
            used = ReadLarge(sequence, found);
        }

        offset += used;
        return used;
    }

    /// <summary>A record that does not fit into the chunk.</summary>
    private int ReadLarge(long sequence, List<OutgoingRecord> found)
    {
        LogRecord.TryRead(chunk, out var record);
        var whole = new byte[LogRecord.HeadLength + record.Length];
        if (RandomAccess.Read(file!, whole, offset) < whole.Length || LogRecord.TryRead(whole, out record) is not LogReading.Whole ||
            IsTooNew(record))
        {
            return 0;
        }

        if (record.Kind is LogRecordKind.Own && record.Last > sequence)
        {
            found.Add(new OutgoingRecord(record, whole.AsMemory(LogRecord.HeadLength)));
        }

        return whole.Length;
    }

    private bool IsTooNew(LogRecord record) => record.Kind is LogRecordKind.Own && record.Last > last;

    private bool OpenNext()
    {
        foreach (var index in VolumeFiles.Logs(directory).Where(index => index > fileIndex))
        {
            try
            {
                var path = VolumeFiles.Log(directory, index);
                file = SharedFile.Open(path, FileMode.Open, FileAccess.Read);
                (fileIndex, offset) = (index, index == closed.Index ? closed.Offset : 0);
                return true;
            }
            catch (FileNotFoundException)
            {
                // Cut meanwhile; the next may be there.
                fileIndex = index;
            }
        }

        return false;
    }
}
