using System.Buffers;
using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.ActiveActive.Codecs;
using Microsoft.Win32.SafeHandles;

namespace DemoApp.Lab.Database.Files;

/// <summary>Streams a snapshot to several volumes at once, with only one chunk in memory. It skips volumes that run out of space.</summary>
internal sealed class SnapshotWriter : IValueSink, IDisposable
{
    private const int ChunkBytes = 1 << 20;
    private readonly List<(Volume Volume, string Path, SafeFileHandle Handle)> files = [];
    private readonly ArrayBufferWriter<byte> chunk = new(64 * 1024);
    private long written;
    private Exception? failure;

    private SnapshotWriter(SnapshotFile head, IEnumerable<Volume> volumes)
    {
        foreach (var volume in volumes)
        {
            var path = VolumeFiles.UnfinishedOf(VolumeFiles.Snapshot(volume.Directory, head.Position.Index));
            Try(() => files.Add((volume, path, SharedFile.Open(path, FileMode.Create, FileAccess.Write))));
        }
    }

    /// <returns>The volumes that hold the complete file, still under its temporary name.</returns>
    /// <exception cref="IOException">No volume has enough space.</exception>
    public static IReadOnlyList<Volume> Write(SnapshotFile head, Snapshot state, IEnumerable<Volume> volumes) =>
        Write(head, to => SnapshotCodec.Write(to, state), volumes);

    /// <inheritdoc cref="Write(SnapshotFile, Snapshot, IEnumerable{Volume})"/>
    public static IReadOnlyList<Volume> Write(SnapshotFile head, Action<IValueSink> writeState, IEnumerable<Volume> volumes)
    {
        using var writer = new SnapshotWriter(head, volumes);
        head.Write(writer);
        writeState(writer);
        writer.Flush();
        return [.. writer.files.Select(file => file.Volume)];
    }

    public void Advance(int count) => chunk.Advance(count);

    public Span<byte> GetSpan(int sizeHint = 0)
    {
        FlushIfFull(sizeHint);
        return chunk.GetSpan(sizeHint);
    }

    public Memory<byte> GetMemory(int sizeHint = 0)
    {
        FlushIfFull(sizeHint);
        return chunk.GetMemory(sizeHint);
    }

    public void Attach(byte[] value)
    {
        Flush();
        WriteAll(value);
    }

    public void Dispose() => files.ForEach(file => file.Handle.Dispose());

    private void FlushIfFull(int count)
    {
        if (chunk.WrittenCount + count >= ChunkBytes)
        {
            Flush();
        }
    }

    private void Flush()
    {
        WriteAll(chunk.WrittenMemory);
        chunk.ResetWrittenCount();
    }

    private void WriteAll(ReadOnlyMemory<byte> bytes)
    {
        for (var i = files.Count - 1; i >= 0; i--)
        {
            var (_, path, handle) = files[i];
            if (!Try(() => RandomAccess.Write(handle, bytes.Span, written)))
            {
                files.RemoveAt(i);
                handle.Dispose();
                File.Delete(path);
            }
        }

        written += bytes.Length;
        if (files.Count == 0)
        {
            throw new IOException(failure?.Message ?? "There is no volume to write a snapshot to.", failure);
        }
    }

    private bool Try(Action write)
    {
        try
        {
            write();
            return true;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            failure = e;
            return false;
        }
    }
}
