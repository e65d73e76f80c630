using Microsoft.Win32.SafeHandles;

namespace DemoApp.Lab.KubeApi.Store.Journals;

/// <summary>Writes a compacted journal to a temporary file, which then replaces the original.</summary>
internal sealed class JournalCopy : IDisposable
{
    private readonly string path;
    private readonly string tempPath;
    private readonly SafeFileHandle source;
    private readonly SafeFileHandle target;
    private readonly byte[] buffer = new byte[1 << 16];

    /// <exception cref="IOException">The temporary file cannot be created.</exception>
    public JournalCopy(string path)
    {
        (this.path, tempPath) = (path, path + ".new");
        source = File.OpenHandle(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
        try
        {
            target = File.OpenHandle(tempPath, FileMode.Create, FileAccess.Write, FileShare.Read);
        }
        catch
        {
            source.Dispose();
            throw;
        }
    }

    public long Length { get; private set; }

    public void Add(ReadOnlySpan<byte> text)
    {
        RandomAccess.Write(target, text, Length);
        Length += text.Length;
    }

    /// <summary>Copies a range of bytes from the original.</summary>
    public void Add(long start, long length)
    {
        while (length > 0)
        {
            var read = RandomAccess.Read(source, buffer.AsSpan(0, (int)Math.Min(length, buffer.Length)), start);
            if (read == 0)
            {
                throw new EndOfStreamException($"{path} is shorter than it was.");
            }
            Add(buffer.AsSpan(0, read));
            (start, length) = (start + read, length - read);
        }
    }

    /// <summary>Call this before <see cref="Replace"/>, or a power cut may leave an empty journal.</summary>
    public void FlushToDisk() => RandomAccess.FlushToDisk(target);

    /// <summary>Replaces the original, which must not be open.</summary>
    public void Replace()
    {
        source.Dispose();
        target.Dispose();
        File.Move(tempPath, path, overwrite: true);
    }

    public void Dispose()
    {
        source.Dispose();
        target.Dispose();
        File.Delete(tempPath);
    }
}
