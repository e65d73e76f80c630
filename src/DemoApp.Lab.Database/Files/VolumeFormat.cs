using DemoApp.Lab.Database.ActiveActive.Codecs;

namespace DemoApp.Lab.Database.Files;

/// <summary>
/// Reads the format version of snapshots and logs. Every non-empty record begins with it (<see cref="WireWriter.Version"/>), and a file
/// without such a record counts as the oldest format. Future formats must keep the headers before that byte unchanged.
/// </summary>
public static class VolumeFormat
{
    public const int CurrentVersion = WireWriter.Version;

    /// <summary>Only a large value pushes the version beyond this limit. Mounting the volume checks such a file.</summary>
    private const int MaxScanBytes = 1 << 20;

    /// <summary>Lists the snapshots and logs of all volumes below a directory.</summary>
    public static IEnumerable<string> EnumerateFiles(string directory) =>
        Directory.Exists(directory)
            ? Directory.EnumerateDirectories(directory).SelectMany(volume => VolumeFiles.Snapshots(volume)
                .Select(index => VolumeFiles.Snapshot(volume, index))
                .Concat(VolumeFiles.Logs(volume).Select(index => VolumeFiles.Log(volume, index))))
            : [];

    /// <summary>Returns the version at the start of a file, or null if there is none.</summary>
    public static int? ReadVersion(string file)
    {
        using var stream = SharedFile.OpenRead(file);
        var start = new byte[Math.Min(stream.Length, MaxScanBytes)];
        stream.ReadExactly(start);
        if (SnapshotFile.Decode(start, out var state) is not null)
        {
            return ReadRecordVersion(state);
        }

        for (var at = 0;
            LogRecord.TryRead(start.AsSpan(at), out var record) is LogReading.Whole;
            at += LogRecord.HeadLength + record.Length)
        {
            if (record.Length > 0)
            {
                return ReadRecordVersion(start.AsSpan(at + LogRecord.HeadLength, record.Length));
            }
        }

        return null;
    }

    /// <exception cref="NewerFormatException">A newer release wrote the records.</exception>
    public static void Check(string file, ReadOnlySpan<byte> records)
    {
        if (ReadRecordVersion(records) is > CurrentVersion and var version)
        {
            throw new NewerFormatException(file, version);
        }
    }

    private static int? ReadRecordVersion(ReadOnlySpan<byte> records)
    {
        var at = 0;
        return RecordCodec.TryRead(records, ref at, out var payload) is RecordState.Whole && !payload.IsEmpty ? payload[0] : null;
    }
}

/// <summary>Thrown when a newer release wrote a file, which must then be left unchanged.</summary>
public sealed class NewerFormatException(string file, int version) : IOException(
    $"A newer DemoApp wrote {file}: it has format {version}, and this one reads up to {VolumeFormat.CurrentVersion}. "
    + "Nothing was changed. Start the newer DemoApp, or set Lab:DataDirectory to another folder.");
