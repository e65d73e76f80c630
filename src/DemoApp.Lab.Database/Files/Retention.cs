namespace DemoApp.Lab.Database.Files;

/// <summary>Deletes the files that a volume's newest snapshot has replaced. docs/limits.md states how much remains.</summary>
internal static class Retention
{
    /// <summary>
    /// The previous snapshot and its logs stand in for a damaged newest one. Beyond this size, only the other nodes and clusters do.
    /// </summary>
    public const long MaxFallbackBytes = 8 << 20;

    /// <summary>A peer that is further behind gets the full state.</summary>
    public const long MaxPeerLogBytes = 128 << 20;

    /// <param name="needed">A peer has not seen the records after this index.</param>
    /// <param name="maxPeerLogBytes">Limits the logs that are kept for that peer.</param>
    public static void Prune(string directory, long needed, long maxPeerLogBytes = MaxPeerLogBytes)
    {
        var snapshots = VolumeFiles.Snapshots(directory);
        if (snapshots is not [var newest, ..])
        {
            return;
        }

        long[] logs = [.. VolumeFiles.Logs(directory).Where(index => index <= newest)];
        var firstLog = FindFirstLog(directory, logs, needed, maxPeerLogBytes);
        var keptSnapshots = 1;
        if (snapshots is [_, var previous, ..])
        {
            var budget = MaxFallbackBytes - new FileInfo(VolumeFiles.Snapshot(directory, previous)).Length;
            var firstForFallback = FindFirstLog(directory, logs, previous, budget);
            if (firstForFallback <= previous)
            {
                firstLog = Math.Min(firstLog, firstForFallback);
                keptSnapshots = 2;
            }
            else
            {
                // A power failure must not find the old snapshot deleted and the new one unwritten.
                using var file = SharedFile.Open(VolumeFiles.Snapshot(directory, newest), FileMode.Open, FileAccess.Write);
                RandomAccess.FlushToDisk(file);
            }
        }

        foreach (var index in snapshots.Skip(keptSnapshots))
        {
            SharedFile.Delete(VolumeFiles.Snapshot(directory, index));
        }

        foreach (var index in logs.Where(index => index < firstLog))
        {
            SharedFile.Delete(VolumeFiles.Log(directory, index));
        }
    }

    /// <summary>Goes back from the last log until the records after an index are covered, or the earlier logs exceed a size.</summary>
    private static long FindFirstLog(string directory, long[] logs, long after, long maxBytes)
    {
        var first = logs.LastOrDefault();
        for (var i = logs.Length - 2; i >= 0 && first > after; i--)
        {
            maxBytes -= new FileInfo(VolumeFiles.Log(directory, logs[i])).Length;
            if (maxBytes < 0)
            {
                break;
            }

            first = logs[i];
        }

        return first;
    }
}
