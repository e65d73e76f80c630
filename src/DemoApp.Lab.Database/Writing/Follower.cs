using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.Files;

namespace DemoApp.Lab.Database.Writing;

/// <summary>How the volume of a node that comes back gets what it missed. Runs on the writer's thread: nothing is written meanwhile.</summary>
internal static class Follower
{
    /// <param name="volume">Brought up to date.</param>
    /// <param name="from">One that is; null: there is none.</param>
    /// <param name="replica">The state.</param>
    /// <param name="tail">Of the last record that is in it.</param>
    /// <exception cref="IOException">The volume has no room; it is as it was.</exception>
    public static void CatchUp(Volume volume, Volume? from, Replica replica, LogPosition tail)
    {
        // Two that are empty are equal too: only one of them has the snapshot that says whose log it is.
        var isOurs = volume.HasFiles && volume.IsWhole && volume.Owner == replica.Self;
        if (!(isOurs && (volume.Tail == tail || (from is not null && CopyMissing(from, volume, tail)))))
        {
            volume.Reset(new SnapshotFile(replica.Self, tail), replica.Borrow());
        }
    }

    /// <summary>
    /// Copies the records behind the volume's last; false if the two have different histories, or the logs lack something.
    /// </summary>
    private static bool CopyMissing(Volume from, Volume volume, LogPosition to)
    {
        if (volume.Tail.Index > to.Index || from.LogsAfter(volume.Tail.Index) is not { } logs)
        {
            return false;
        }

        foreach (var log in logs)
        {
            var bytes = SharedFile.ReadAllBytes(log);
            var (missing, missesMerge) = (0, false);
            var scan = LogScan.Run(bytes, volume.Tail, (record, _) =>
            {
                missing += LogRecord.HeadLength + record.Length;
                missesMerge |= record.Kind is LogRecordKind.Merge;
            });
            if (scan.Damaged > 0 || missesMerge)
            {
                return false;
            }

            volume.Append(bytes.AsSpan(scan.Whole - missing, missing), scan.Tail);
        }

        // One of another history may have the same index and another checksum: then nothing followed on it.
        return volume.Tail == to;
    }
}
