using DemoApp.Lab.Database.ActiveActive;

namespace DemoApp.Lab.Database.Files;

/// <summary>Describes a volume at the time it is mounted.</summary>
/// <param name="Owner">The replica whose local effects the newest log holds; none if there is no snapshot.</param>
/// <param name="Tail">The position of the last record.</param>
/// <param name="IsWhole">False if a file is missing or damaged.</param>
/// <param name="LogIndex">The index of the log file to append to.</param>
/// <param name="Length">The length of that file.</param>
internal readonly record struct VolumeState(ReplicaId Owner, LogPosition Tail, bool IsWhole, long LogIndex, long Length)
{
    /// <summary>Scans the logs, and truncates torn records at their ends.</summary>
    /// <exception cref="NewerFormatException">A newer release wrote a file; no file is changed.</exception>
    public static VolumeState Recover(string directory)
    {
        var logs = VolumeFiles.Logs(directory);
        var (owner, from, whole) = ReadSnapshotHead(directory);
        var hasLog = logs.Any(index => index <= from.Index);
        var (logIndex, length) = (0L, 0L);
        var torn = new List<(string File, int Whole)>();
        whole &= !VolumeFiles.Any(directory) || (hasLog && !owner.IsNone);
        foreach (var index in logs)
        {
            var file = VolumeFiles.Log(directory, index);
            var start = from.Index < index ? new LogPosition(from.Epoch, index, 0) : from;
            var scan = LogScan.Run(SharedFile.ReadAllBytes(file), start, (_, payload) => VolumeFormat.Check(file, payload));
            whole &= scan.Damaged == 0 && from.Index >= index;
            from = scan.Tail.Index > from.Index ? scan.Tail : from;
            (logIndex, length) = (index, scan.Whole);
            if (scan.Torn)
            {
                torn.Add((file, scan.Whole));
            }
        }

        foreach (var (file, end) in torn)
        {
            using var handle = SharedFile.Open(file, FileMode.Open, FileAccess.ReadWrite);
            RandomAccess.SetLength(handle, end);
        }

        return new(owner, from, whole, logIndex, length);
    }

    private static (ReplicaId Owner, LogPosition Position, bool IsWhole) ReadSnapshotHead(string directory)
    {
        var whole = true;
        foreach (var index in VolumeFiles.Snapshots(directory))
        {
            var file = VolumeFiles.Snapshot(directory, index);
            if (SnapshotFile.Decode(SharedFile.ReadAllBytes(file), out var state) is { } head)
            {
                VolumeFormat.Check(file, state);
                return (head.Self, head.Position, whole);
            }

            whole = false;
        }

        return (default, default, whole);
    }
}
