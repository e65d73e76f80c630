using DemoApp.Lab.Database.ActiveActive.Codecs;
using Microsoft.Win32.SafeHandles;

namespace DemoApp.Lab.Database.Files;

/// <summary>
/// A large value that is on the disks before its record is: in a file for each volume, at the place where the record will have it. So the
/// writer, who writes one record after another, has only the little around it left to write.
/// </summary>
internal sealed class ValueAhead : IDisposable
{
    /// <summary>Room for what comes after the value in its record.</summary>
    private const int After = 4096;

    private static long last;
    private readonly Dictionary<Volume, ValueFile> files = [];

    private ValueAhead(byte[] value, int place) => (Value, Place) = (value, place);

    public byte[] Value { get; }

    /// <summary>Where the value begins in each file.</summary>
    public int Place { get; }

    /// <param name="value">Nobody writes to it any more.</param>
    /// <param name="place">At least as much as comes before the value in its record.</param>
    /// <param name="volumes">Those without room for it are left out.</param>
    /// <exception cref="IOException">None has room for it.</exception>
    public static ValueAhead Write(byte[] value, int place, IReadOnlyList<Volume> volumes)
    {
        var (ahead, failure) = (new ValueAhead(value, place), default(Exception));
        ReadOnlyMemory<byte>[] pieces = [new byte[place], value, new byte[After]];
        foreach (var volume in volumes)
        {
            var path = VolumeFiles.UnfinishedOf(Path.Combine(volume.Directory, $"value-{Interlocked.Increment(ref last)}"));
            try
            {
                var file = ahead.files[volume] = new ValueFile(path, LogFile.Create(path));
                RandomAccess.Write(file.Handle, pieces, 0);
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                failure = e;
                ahead.Drop(volume);
            }
        }

        return ahead.files.Count == 0 && failure is not null ? throw new IOException(failure.Message, failure.HResult) : ahead;
    }

    /// <summary>The file of a volume, for a record whose one large value is this and is at its place; null: there is none.</summary>
    public ValueFile? Take(Volume volume, PieceBuffer record) =>
        record.IsAround(Value, Place) && files.Remove(volume, out var file) ? file : null;

    /// <summary>Removes what nobody took.</summary>
    public void Dispose()
    {
        foreach (var volume in files.Keys.ToArray())
        {
            Drop(volume);
        }
    }

    private void Drop(Volume volume)
    {
        if (files.Remove(volume, out var file))
        {
            file.Handle.Dispose();
            File.Delete(file.Path);
        }
    }
}

internal sealed record ValueFile(string Path, SafeFileHandle Handle);
