using DemoApp.Lab.Database.Files;
using DemoApp.Lab.Database.Nodes;
using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.Database;

/// <summary>
/// Decides when a site takes an automatic snapshot: after some time, when its log is long, or when its files are much larger than its data.
/// It retries a failed snapshot after a delay, and logs the failure once.
/// </summary>
internal sealed partial class SnapshotSchedule(SiteDatabaseOptions options, SiteSnapshots snapshots, TimeProvider time, ILogger logger)
{
    /// <summary>Smaller files are not worth a snapshot, however little data they hold.</summary>
    private const long SlackBytes = 8 << 20;

    private static readonly TimeSpan RetryDelay = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan SpaceCheckInterval = TimeSpan.FromSeconds(10);

    private long lastTakenAt = time.GetTimestamp();
    private long lastSpaceCheckAt = time.GetTimestamp();
    private long lastIndex;
    private long lastUsed;
    private long? failedAt;

    /// <param name="index">The index of the last record in the log.</param>
    /// <param name="bytes">The size of the log since the last snapshot.</param>
    /// <param name="ct">Cancels the wait for a concurrent snapshot.</param>
    public async Task TakeIfDueAsync(LiveSite site, long index, long bytes, CancellationToken ct)
    {
        var used = site.Writer.Primary.Replica.Used;
        var isDue = index != lastIndex &&
            (time.GetElapsedTime(lastTakenAt) >= options.SnapshotEvery || bytes >= options.SnapshotAfterBytes);
        if (!isDue && time.GetElapsedTime(lastSpaceCheckAt) >= SpaceCheckInterval)
        {
            lastSpaceCheckAt = time.GetTimestamp();
            await snapshots.PruneAsync(site, ct);

            // Some data takes more space in a snapshot than in memory, and another snapshot of it would gain nothing.
            var mayGain = lastIndex == 0 || bytes > SlackBytes || used < lastUsed * 0.9;
            isDue = mayGain && VolumeFiles.CurrentBytes(site.Writer.Volumes.Directory) > (2 * used) + SlackBytes;
        }

        if (!isDue || (failedAt is { } before && time.GetElapsedTime(before) < RetryDelay))
        {
            return;
        }

        try
        {
            await snapshots.TakeAsync(site, null, ct);
            (lastTakenAt, lastIndex, lastUsed) = (time.GetTimestamp(), index, used);
            if (failedAt is not null)
            {
                failedAt = null;
                Log.Taken(logger, options.Site);
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            if (failedAt is null)
            {
                Log.Failed(logger, options.Site, e.Message);
            }

            failedAt = time.GetTimestamp();
        }
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "{Site}: cannot save a snapshot of testdb, so its log keeps growing: {Error}")]
        public static partial void Failed(ILogger logger, string site, string error);

        [LoggerMessage(Level = LogLevel.Information, Message = "{Site}: snapshots of testdb can be saved again")]
        public static partial void Taken(ILogger logger, string site);
    }
}
