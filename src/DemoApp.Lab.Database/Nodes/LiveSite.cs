using DemoApp.Lab.Database.ActiveActive.Codecs;
using DemoApp.Lab.Database.Files;
using DemoApp.Lab.Database.Writing;

namespace DemoApp.Lab.Database.Nodes;

/// <summary>A site while it has a primary: from the promotion of one of its nodes until that node ends.</summary>
internal sealed class LiveSite : IDisposable
{
    private static readonly TimeSpan ShortestWait = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan LongestWait = TimeSpan.FromSeconds(10);

    private readonly SiteSnapshots snapshots;
    private readonly TimeProvider time;
    private readonly CancellationTokenSource ended;
    private readonly CancellationToken token;

    public LiveSite(string pod, Writer writer, SiteSnapshots snapshots, TimeProvider time)
    {
        (Pod, Writer, this.snapshots, this.time) = (pod, writer, snapshots, time);
        ended = new CancellationTokenSource();
        (token, StartedAt) = (ended.Token, time.GetUtcNow());
    }

    public string Pod { get; }

    public DateTimeOffset StartedAt { get; }

    /// <summary>Identifies this start of the primary in INFO.</summary>
    public string RunId { get; } = Random.Shared.GetHexString(40, lowercase: true);

    public Writer Writer { get; }

    public CancellationToken Ended => token;

    /// <inheritdoc cref="SiteSnapshots.ShortenLogAsync"/>
    public Task ShortenLogAsync() => snapshots.ShortenLogAsync(this);

    /// <summary>Takes effects that a link brought; done when they are on disk, however long that is full.</summary>
    public async Task ReceiveAsync(IReadOnlyList<OutgoingRecord> records, CancellationToken ct)
    {
        for (var wait = ShortestWait; ; wait = wait * 2 < LongestWait ? wait * 2 : LongestWait)
        {
            await Writer.Disk.Writable.WaitAsync(ct);
            try
            {
                await TakeAsync(records);
                return;
            }
            catch (DiskFullException)
            {
                await Task.Delay(wait, time, ct);
            }
        }
    }

    /// <summary>Applies the records in order: consecutive small ones together, and each large one by itself.</summary>
    private async Task TakeAsync(IReadOnlyList<OutgoingRecord> records)
    {
        for (var next = 0; next < records.Count;)
        {
            await ShortenLogAsync();
            var small = records.Skip(next).TakeWhile(record => !LargeRemoteWrite.Matches(record)).ToArray();
            if (small.Length > 0)
            {
                await Writer.AskAsync(primary => small.Sum(record => primary.Apply(record)));
                next += small.Length;
            }
            else
            {
                await LargeRemoteWrite.ApplyAsync(records[next++], Writer);
            }
        }
    }

    /// <summary>Takes a peer's whole state; done when a snapshot with it is on disk.</summary>
    public async Task MergeAsync(ReadOnlyMemory<byte> state, CancellationToken ct)
    {
        var reading = SnapshotCodec.Read(state.Span);
        if (!reading.IsWhole)
        {
            throw new InvalidDataException("A peer's state arrived damaged.");
        }

        await Writer.Disk.Writable.WaitAsync(ct);
        await snapshots.TakeAsync(this, reading.Snapshot, ct);
    }

    public void Dispose()
    {
        ended.Cancel();
        Writer.Dispose();
        ended.Dispose();
    }
}
