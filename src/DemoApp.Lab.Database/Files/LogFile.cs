using Microsoft.Win32.SafeHandles;

namespace DemoApp.Lab.Database.Files;

/// <summary>Appends to a volume's current log file.</summary>
/// <param name="directory">The volume's directory.</param>
/// <param name="index">The index in the file's name.</param>
/// <param name="length">The number of valid bytes in the file.</param>
internal sealed class LogFile(string directory, long index, long length) : IDisposable
{
    private SafeFileHandle? file;
    private long index = index;
    private long length = length;
    private long earlierBytes;

    /// <summary>The bytes logged since the last <see cref="Begin"/>, across files.</summary>
    public long Bytes => earlierBytes + length;

    /// <summary>Appends all records or none.</summary>
    /// <exception cref="IOException">The write failed.</exception>
    public void Append(ReadOnlySpan<byte> records, IReadOnlyList<ReadOnlyMemory<byte>>? segments)
    {
        file ??= SharedFile.Open(VolumeFiles.Log(directory, index), FileMode.OpenOrCreate, FileAccess.ReadWrite);
        try
        {
            if (segments is null)
            {
                RandomAccess.Write(file, records, length);
                length += records.Length;
            }
            else
            {
                RandomAccess.Write(file, segments, length);
                length += segments.Sum(piece => (long)piece.Length);
            }
        }
        catch (IOException)
        {
            RollBack();
            throw;
        }
    }

    /// <summary>Starts a new file.</summary>
    /// <param name="from">The index of the last record before the new file.</param>
    public void Begin(long from)
    {
        Dispose();
        (index, length, earlierBytes) = (from, 0, 0);
        file = Create(VolumeFiles.Log(directory, index));
    }

    /// <summary>Completes a record around its staged value, and makes the staged file the current log file.</summary>
    /// <param name="staged">The file that already holds the value.</param>
    /// <param name="segments">The record's header, value and trailer.</param>
    /// <param name="from">The index of the preceding record.</param>
    /// <exception cref="IOException">The write failed; the log is unchanged.</exception>
    public void ContinueIn(StagedFile staged, IReadOnlyList<ReadOnlyMemory<byte>> segments, long from)
    {
        var to = VolumeFiles.Log(directory, from);
        var recordLength = segments.Sum(piece => (long)piece.Length);
        RandomAccess.Write(staged.Handle, segments[0].Span, 0);
        RandomAccess.Write(staged.Handle, segments[2].Span, recordLength - segments[2].Length);
        RandomAccess.SetLength(staged.Handle, recordLength);
        SharedFile.Replace(staged.Path, to);
        Dispose();
        (file, earlierBytes) = (staged.Handle, earlierBytes + length);
        (index, length) = (from, recordLength);
    }

    public void Dispose()
    {
        file?.Dispose();
        file = null;
    }

    /// <summary>
    /// Opens an empty file. <see cref="FileMode.Create"/> would truncate even a new file, and ext4 flushes a truncated file when it is
    /// closed (auto_da_alloc), which would stall every write of the database.
    /// </summary>
    public static SafeFileHandle Create(string path) => SharedFile.Open(
        path, new FileInfo(path) is { Exists: true, Length: > 0 } ? FileMode.Create : FileMode.OpenOrCreate, FileAccess.ReadWrite);

    /// <summary>Truncates a partly written record. If that fails too, the next record overwrites it.</summary>
    private void RollBack()
    {
        try
        {
            RandomAccess.SetLength(file!, length);
        }
        catch (IOException)
        {
            // Readers ignore a torn record at the end of a log.
        }
    }
}
