using DemoApp.Lab.Database.ActiveActive.Codecs;
using Microsoft.Win32.SafeHandles;

namespace DemoApp.Lab.Database.Files;

/// <summary>
/// A large value that is written to disk before its log record: to one file per volume, at the offset that it will have in the record. The
/// single writer then only adds the header and trailer, so other writes do not wait for the value.
/// </summary>
internal sealed class StagedValue : IDisposable
{
    /// <summary>Reserves disk space for the part of the record that follows the value.</summary>
    private const int TrailerBytes = 4096;

    private static long lastId;
    private readonly Dictionary<Volume, StagedFile> files = [];

    private StagedValue(byte[] value, int offset) => (Value, Offset) = (value, offset);

    public byte[] Value { get; }

    public int Offset { get; }

    /// <param name="value">The caller must not change it afterwards.</param>
    /// <param name="offset">Must leave enough space for the record's header.</param>
    /// <param name="volumes">Volumes without enough space are skipped.</param>
    /// <exception cref="IOException">No volume has enough space.</exception>
    public static StagedValue Write(byte[] value, int offset, IReadOnlyList<Volume> volumes)
    {
        var (staged, failure) = (new StagedValue(value, offset), default(Exception));
        ReadOnlyMemory<byte>[] segments = [new byte[offset], value, new byte[TrailerBytes]];
        foreach (var volume in volumes)
        {
            var path = VolumeFiles.UnfinishedOf(Path.Combine(volume.Directory, $"value-{Interlocked.Increment(ref lastId)}"));
            try
            {
                var file = staged.files[volume] = new StagedFile(path, LogFile.Create(path));
                RandomAccess.Write(file.Handle, segments, 0);
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                failure = e;
                staged.Delete(volume);
            }
        }

        return staged.files.Count == 0 && failure is not null ? throw new IOException(failure.Message, failure.HResult) : staged;
    }

    /// <summary>
    /// Hands over a volume's file if this is the record's only large value and its offset matches; otherwise returns null.
    /// </summary>
    public StagedFile? Take(Volume volume, SegmentedBuffer record) =>
        record.HasSingleAttachment(Value, Offset) && files.Remove(volume, out var file) ? file : null;

    /// <summary>Deletes the files that were not handed over.</summary>
    public void Dispose()
    {
        foreach (var volume in files.Keys.ToArray())
        {
            Delete(volume);
        }
    }

    private void Delete(Volume volume)
    {
        if (files.Remove(volume, out var file))
        {
            file.Handle.Dispose();
            File.Delete(file.Path);
        }
    }
}

internal sealed record StagedFile(string Path, SafeFileHandle Handle);
