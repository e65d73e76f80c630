using DemoApp.Lab.Database.Endpoint;
using DemoApp.Lab.Database.Files;
using DemoApp.Lab.Database.Nodes;
using DemoApp.Lab.Database.Writing;
using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.Database;

/// <summary>
/// Which node is the primary, and the change from one to another. Its methods are called one at a time: whoever calls holds the
/// site's lock.
/// </summary>
internal sealed partial class SitePrimary(
    VolumeSet volumes,
    Promotion promotion,
    SitePeers peers,
    SiteSnapshots snapshots,
    DatabaseEndpoint endpoint,
    TimeProvider time,
    ILogger logger)
    : IAsyncDisposable
{
    private volatile LiveSite? live;
    private long? keys;

    /// <summary>Null: the site has none, and takes no part in replication.</summary>
    public LiveSite? Live => live;

    /// <summary>What was missing or damaged when the files were last read.</summary>
    public VolumeReport Problems { get; private set; } = VolumeReport.Whole;

    /// <summary>Keys a client can see; without a primary those of the last.</summary>
    public long? CountKeys() => live is { } running ? keys = running.Writer.Primary.Replica.Counts.Visible : keys;

    /// <summary>Mounts a pod's volume and, when there is a primary, gives it what it missed.</summary>
    public async Task StartNodeAsync(string pod)
    {
        var volume = volumes.Mount(pod);
        if (live is { } running)
        {
            await AskOrEndedAsync(running, _ => running.Writer.Volumes.Join(volume, running.Writer.Records.Tail));
        }
    }

    public async Task StopNodeAsync(string pod, bool snapshot)
    {
        if (live is { } running && running.Pod == pod)
        {
            await EndAsync(running, snapshot);
        }
        else if (live is { } other && volumes.Running.TryGetValue(pod, out var volume))
        {
            await AskOrEndedAsync(other, _ => other.Writer.Volumes.Leave(volume, other.Writer.Records.Tail));
        }

        volumes.Unmount(pod);
    }

    /// <param name="pod">The node that is to be the primary.</param>
    /// <param name="failed">Told when its own disk does not take writes any more.</param>
    /// <param name="progress">Told the share of the files that is read.</param>
    /// <returns>What it has before the links go on; one that is the primary already: what it has now.</returns>
    public async Task<Restored> PromoteAsync(string pod, Action<string, Exception> failed, Action<double>? progress)
    {
        if (live is { } before)
        {
            if (before.Pod == pod)
            {
                return await before.Writer.AskAsync(Has);
            }

            await EndAsync(before, snapshot: false);
        }

        await StartNodeAsync(pod);
        var (writer, report) = await Task.Run(() => promotion.Run(pod, peers.Names, e => failed(pod, e), progress));
        Problems = report;
        writer.Outgoing.Use(peers.Links.Count);
        try
        {
            await writer.AskAsync(_ => writer.Records.AddMarker(LogRecordKind.Epoch, time.GetUtcNow().ToUnixTimeMilliseconds()));
        }
        catch (DiskFullException)
        {
            // It is read from meanwhile. The first write says the epoch too.
        }

        var restored = await writer.AskAsync(Has);
        live = new LiveSite(pod, writer, snapshots, time);
        Log.Promoted(logger, peers.Site, pod, restored.Keys);
        if (!report.IsWhole)
        {
            Log.Problems(logger, peers.Site, report.ToString());
        }

        peers.Wake();
        return restored;
    }

    public async Task EndAsync(LiveSite running, bool snapshot)
    {
        if (endpoint.Mode is EndpointMode.Serving)
        {
            endpoint.SetMode(EndpointMode.Closed, null);
        }

        // The snapshot would wait for a running script.
        running.Writer.Primary.Scripts.Cancellation.Abort();
        CountKeys();
        if (snapshot)
        {
            await snapshots.TakeAsync(running, null, CancellationToken.None).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        live = null;
        // Disposing blocks until the writer has ended its batch.
        await Task.Run(running.Dispose);
        peers.Wake();
        Log.Ended(logger, peers.Site, running.Pod, keys ?? 0);
    }

    /// <summary>All nodes end.</summary>
    public async Task StopAsync(bool snapshot)
    {
        if (live is { } running)
        {
            await EndAsync(running, snapshot);
        }

        endpoint.SetMode(EndpointMode.Closed, null);
        foreach (var pod in volumes.Running.Keys)
        {
            volumes.Unmount(pod);
        }
    }

    public async ValueTask DisposeAsync() => await StopAsync(snapshot: true);

    private static Restored Has(Primary primary) => new(primary.Replica.Counts.Visible, primary.Replica.Context.Count);

    private static async Task AskOrEndedAsync(LiveSite running, Action<Primary> ask)
    {
        try
        {
            await running.Writer.AskAsync(ask);
        }
        catch (ObjectDisposedException)
        {
            // It ended meanwhile.
        }
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Information, Message = "{Site}: {Pod} is the primary, {Keys} keys")]
        public static partial void Promoted(ILogger logger, string site, string pod, long keys);

        [LoggerMessage(Level = LogLevel.Information, Message = "{Site}: the primary on {Pod} stopped, {Keys} keys on its volume")]
        public static partial void Ended(ILogger logger, string site, string pod, long keys);

        [LoggerMessage(Level = LogLevel.Warning, Message = "{Site}: database files are missing or damaged: {Problems}")]
        public static partial void Problems(ILogger logger, string site, string problems);
    }
}
