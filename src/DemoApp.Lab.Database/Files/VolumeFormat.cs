using DemoApp.Lab.Database.ActiveActive.Codecs;

namespace DemoApp.Lab.Database.Files;

/// <summary>
/// The version of a snapshot's or log's format: every record with content begins with it, see <see cref="WireWriter.Version"/>. A file
/// without one is as old as can be. A later format must leave the heads before that byte as they are.
/// </summary>
public static class VolumeFormat
{
    public const int Newest = WireWriter.Version;

    /// <summary>The version comes early. Only behind a large value it is not looked for; mounting the volume does.</summary>
    private const int Looked = 1 << 20;

    /// <summary>The snapshots and logs of all volumes below a directory.</summary>
    public static IEnumerable<string> FilesBelow(string directory) =>
        Directory.Exists(directory)
            ? Directory.EnumerateDirectories(directory).SelectMany(volume => VolumeFiles.Snapshots(volume)
                .Select(index => VolumeFiles.Snapshot(volume, index))
                .Concat(VolumeFiles.Logs(volume).Select(index => VolumeFiles.Log(volume, index))))
            : [];

    /// <summary>The version that a file says at its beginning; null: none.</summary>
    public static int? Of(string file)
    {
        using var stream = File.OpenRead(file);
        var start = new byte[Math.Min(stream.Length, Looked)];
        stream.ReadExactly(start);
        if (SnapshotFile.Decode(start, out var state) is not null)
        {
            return OfRecord(state);
        }

        for (var at = 0; LogRecord.TryRead(start.AsSpan(at), out var record) is LogReading.Whole; at += LogRecord.HeadLength + record.Length)
        {
            if (record.Length > 0)
            {
                return OfRecord(start.AsSpan(at + LogRecord.HeadLength, record.Length));
            }
        }

        return null;
    }

    /// <exception cref="NewerFormatException">The records are of a newer program.</exception>
    public static void Check(string file, ReadOnlySpan<byte> records)
    {
        if (OfRecord(records) is > Newest and var version)
        {
            throw new NewerFormatException(file, version);
        }
    }

    private static int? OfRecord(ReadOnlySpan<byte> records)
    {
        var at = 0;
        return RecordCodec.TryRead(records, ref at, out var payload) is RecordState.Whole && !payload.IsEmpty ? payload[0] : null;
    }
}

/// <summary>A newer program wrote a file. It must stay as it is.</summary>
public sealed class NewerFormatException(string file, int version) : IOException(
    $"A newer DemoApp wrote {file}: it has format {version}, and this one reads up to {VolumeFormat.Newest}. "
    + "Nothing was changed. Start the newer DemoApp, or set Lab:DataDirectory to another folder.");
