using Microsoft.Win32.SafeHandles;

namespace DemoApp.Lab.Database.Files;

/// <summary>The log of a volume that is written to.</summary>
/// <param name="directory">Of the volume.</param>
/// <param name="index">Names the file.</param>
/// <param name="length">How much of it counts.</param>
internal sealed class LogFile(string directory, long index, long length) : IDisposable
{
    private SafeFileHandle? file;
    private long index = index;
    private long length = length;
    private long earlier;

    /// <summary>Bytes of this log and of those before it since the last <see cref="Begin"/>.</summary>
    public long Bytes => earlier + length;

    /// <summary>Adds all or nothing.</summary>
    /// <exception cref="IOException">The disk does not take it.</exception>
    public void Append(ReadOnlySpan<byte> records, IReadOnlyList<ReadOnlyMemory<byte>>? pieces)
    {
        file ??= Open(VolumeFiles.Log(directory, index), FileMode.OpenOrCreate);
        try
        {
            if (pieces is null)
            {
                RandomAccess.Write(file, records, length);
                length += records.Length;
            }
            else
            {
                RandomAccess.Write(file, pieces, length);
                length += pieces.Sum(piece => (long)piece.Length);
            }
        }
        catch (IOException)
        {
            TakeBack();
            throw;
        }
    }

    /// <summary>What follows goes to a file of its own.</summary>
    /// <param name="from">The index of the last record before it.</param>
    public void Begin(long from)
    {
        Dispose();
        (index, length, earlier) = (from, 0, 0);
        file = Create(VolumeFiles.Log(directory, index));
    }

    /// <summary>Goes on in a file that has the value of the next record already.</summary>
    /// <param name="ahead">The file.</param>
    /// <param name="pieces">The record: what comes before the value, the value, what comes after it.</param>
    /// <param name="from">The index of the last record before it.</param>
    /// <exception cref="IOException">The disk does not take it; the log is as it was.</exception>
    public void GoOnIn(ValueFile ahead, IReadOnlyList<ReadOnlyMemory<byte>> pieces, long from)
    {
        var to = VolumeFiles.Log(directory, from);
        var whole = pieces.Sum(piece => (long)piece.Length);
        RandomAccess.Write(ahead.Handle, pieces[0].Span, 0);
        RandomAccess.Write(ahead.Handle, pieces[2].Span, whole - pieces[2].Length);
        RandomAccess.SetLength(ahead.Handle, whole);
        File.Move(ahead.Path, to, overwrite: true);
        Dispose();
        (file, earlier) = (ahead.Handle, earlier + length);
        (index, length) = (from, whole);
    }

    public void Dispose()
    {
        file?.Dispose();
        file = null;
    }

    /// <summary>
    /// Opens an empty file. <see cref="FileMode.Create"/> would truncate even a new one, and ext4 writes a truncated file out when it is
    /// closed (auto_da_alloc): every write of the database would wait for that.
    /// </summary>
    public static SafeFileHandle Create(string path) =>
        Open(path, new FileInfo(path) is { Exists: true, Length: > 0 } ? FileMode.Create : FileMode.OpenOrCreate);

    private static SafeFileHandle Open(string path, FileMode mode) =>
        File.OpenHandle(path, mode, FileAccess.ReadWrite, FileShare.ReadWrite | FileShare.Delete);

    /// <summary>No half-written record stays. A disk that refuses this too has it overwritten by the next one.</summary>
    private void TakeBack()
    {
        try
        {
            RandomAccess.SetLength(file!, length);
        }
        catch (IOException)
        {
            // A record that is not whole at the end of a log counts for nothing.
        }
    }
}
