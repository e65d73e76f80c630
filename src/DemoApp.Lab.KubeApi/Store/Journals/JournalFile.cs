using DemoApp.Lab.Files;
using Microsoft.Win32.SafeHandles;

namespace DemoApp.Lab.KubeApi.Store.Journals;

/// <summary>Appends lines to a journal. A line is either written completely or truncated away.</summary>
/// <param name="length">The offset after the last complete line.</param>
internal sealed class JournalFile(string path, long length) : IDisposable
{
    private SafeFileHandle? handle;

    /// <summary>A crash or a full disk left a partial line at the end, which would corrupt the next one.</summary>
    private bool hasTornWrite = new FileInfo(path).Length > length;

    public long Length => length;

    /// <exception cref="IOException">The write failed.</exception>
    public void Append(ReadOnlySpan<byte> line)
    {
        handle ??= File.OpenHandle(path, FileMode.Open, FileAccess.Write, FileShare.ReadWrite | FileShare.Delete);
        TruncateTornWrite();
        try
        {
            RandomAccess.Write(handle, line, length);
            length += line.Length;
        }
        catch
        {
            hasTornWrite = true;
            TryTruncateTornWrite();
            throw;
        }
    }

    /// <summary>Continues with a compacted copy, which must contain every change so far.</summary>
    public void ReplaceBy(JournalCopy copy)
    {
        // If replacing fails, the next Append reopens the original.
        Dispose();
        copy.Replace();
        (length, hasTornWrite) = (copy.Length, false);
    }

    public void Dispose()
    {
        handle?.Dispose();
        handle = null;
    }

    private void TruncateTornWrite()
    {
        if (hasTornWrite)
        {
            RandomAccess.SetLength(handle!, length);
            hasTornWrite = false;
        }
    }

    private void TryTruncateTornWrite()
    {
        try
        {
            TruncateTornWrite();
        }
        catch (Exception e) when (DiskProblems.IsDiskError(e))
        {
            // The next Append tries again.
        }
    }
}
