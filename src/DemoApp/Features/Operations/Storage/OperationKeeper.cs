using System.Threading.Channels;
using DemoApp.Kubernetes;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace DemoApp.Features.Operations.Storage;

/// <summary>
/// Keeps every operation in the home cluster, and knows what other replicas keep there. Keeping holds nothing up: where the cluster
/// cannot be reached an operation goes on, says that it is not kept, and is written once it can be.
/// </summary>
internal sealed partial class OperationKeeper(
    OperationLog log, OperationRegistry book, ClusterWatchers clusters, TimeProvider time, ILogger<OperationKeeper> logger)
    : BackgroundService
{
    private const int Kept = 50;
    private static readonly TimeSpan Again = TimeSpan.FromSeconds(1);
    private readonly Channel<string> unwritten = Channel.CreateUnbounded<string>(new() { SingleReader = true });
    private readonly SemaphoreSlim writing = new(1);

    private ClusterRecords Records => clusters.Records;

    /// <summary>Begins to keep an operation that this program runs from now on.</summary>
    public async Task<OperationOpening> OpenAsync(OperationView view, OperationOrigin origin, CancellationToken ct)
    {
        book.Adopt(view.Id, origin);
        if (!clusters.Current[0].Connected)
        {
            return OperationOpening.NotKept;
        }
        try
        {
            if (await Records.CreateAsync(
                OperationRecord.NameOf(view.Id), OperationRecord.Kind, OperationRecord.Of(view).AddRange(OperationRecord.Of(origin)), ct))
            {
                return OperationOpening.Kept;
            }
            book.Leave(view.Id);
            await book.FindAsync(view.Id, ct);
            return OperationOpening.Taken;
        }
        catch (ApiAnswerException e)
        {
            Log.NotKept(logger, view.Id, e.Message);
            return OperationOpening.NotKept;
        }
    }

    /// <summary>Writes how it ended, as far as that can be done now.</summary>
    public async Task CloseAsync(string id, CancellationToken ct)
    {
        await WriteAsync(id, ct);
        await PruneAsync(ct);
    }

    /// <exception cref="ApiAnswerException">The replica that runs it cannot be told.</exception>
    public Task<bool> AskToCancelAsync(string id, string by, CancellationToken ct) =>
        Records.PatchAsync(OperationRecord.NameOf(id), OperationRecord.OfCancel(by), ct);

    /// <summary>Notes what became of a time limit, for every replica.</summary>
    public async Task NoteAsync(string id, TimeLimitView limit, CancellationToken ct)
    {
        log.Note(id, view => view with { TimeLimit = limit });

        // Other replicas must see the end of the limit's operations before they see the limit close.
        foreach (var attempt in limit.Operations.Where(book.IsMine))
        {
            await WriteAsync(attempt, ct);
        }

        try
        {
            await Records.PatchAsync(OperationRecord.NameOf(id), OperationRecord.Of(limit), ct);
        }
        catch (ApiAnswerException e)
        {
            Log.NotKept(logger, id, e.Message);
        }
    }

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        log.ChangedHere += OnChangedHere;
        return base.StartAsync(cancellationToken);
    }

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        log.ChangedHere -= OnChangedHere;
        await base.StopAsync(cancellationToken);
    }

    public override void Dispose()
    {
        base.Dispose();
        writing.Dispose();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var ids = new HashSet<string>();
        await foreach (var first in unwritten.Reader.ReadAllAsync(stoppingToken))
        {
            // Those that waited meanwhile are written once, as they are now.
            ids.Add(first);
            while (unwritten.Reader.TryRead(out var next))
            {
                ids.Add(next);
            }
            var done = true;
            foreach (var id in ids.ToArray())
            {
                if (await WriteAsync(id, stoppingToken))
                {
                    ids.Remove(id);
                }
                else
                {
                    (done, _) = (false, unwritten.Writer.TryWrite(id));
                }
            }
            if (!done)
            {
                await Task.Delay(Again, time, stoppingToken);
            }
        }
    }

    private void OnChangedHere(OperationView view)
    {
        if (book.IsMine(view.Id))
        {
            unwritten.Writer.TryWrite(view.Id);
        }
    }

    private async Task<bool> WriteAsync(string id, CancellationToken ct)
    {
        await writing.WaitAsync(ct);
        try
        {
            // Once another replica runs it, that one writes.
            if (log.Find(id) is not { } view || book.OriginOf(id) is not { } origin || (view.IsRunning && !book.IsMine(id)))
            {
                return true;
            }
            var name = OperationRecord.NameOf(id);
            var written = await Records.PatchAsync(name, OperationRecord.Of(view), ct)
                || await Records.CreateAsync(name, OperationRecord.Kind, OperationRecord.Of(view).AddRange(OperationRecord.Of(origin)), ct);
            log.Note(id, known => known with { Kept = written });
            return written;
        }
        catch (ApiAnswerException e)
        {
            if (log.Find(id) is { Kept: true })
            {
                Log.NotKept(logger, id, e.Message);
            }
            log.Note(id, known => known with { Kept = false });
            return false;
        }
        finally
        {
            writing.Release();
        }
    }

    private async Task PruneAsync(CancellationToken ct)
    {
        try
        {
            var old = Records.Current
                .Where(record => OperationRecord.Is(record.Name))
                .Select(record => OperationRecord.Read(record, out _)).OfType<OperationRecord>()
                .OrderByDescending(record => record.View.Order).Skip(Kept)
                .Where(record => record.View is { IsRunning: false, TimeLimit: null or { IsOpen: false } });
            foreach (var record in old)
            {
                await Records.DeleteAsync(OperationRecord.NameOf(record.View.Id), ct);
            }
            book.Forget();
        }
        catch (ApiAnswerException e)
        {
            Log.NotPruned(logger, e.Message);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Could not save operation {Id}: {Why}")]
        public static partial void NotKept(ILogger logger, string id, string why);

        [LoggerMessage(Level = LogLevel.Warning, Message = "Could not delete old operations: {Why}")]
        public static partial void NotPruned(ILogger logger, string why);
    }
}

/// <summary>How an operation began to be kept.</summary>
internal enum OperationOpening
{
    Kept,
    NotKept,

    /// <summary>Another replica began one with the same id.</summary>
    Taken,
}
