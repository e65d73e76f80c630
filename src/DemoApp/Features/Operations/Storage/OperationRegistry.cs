using System.Collections.Concurrent;
using DemoApp.Features.Operations.Stories;
using DemoApp.Kubernetes;
using Microsoft.Extensions.Hosting;

namespace DemoApp.Features.Operations.Storage;

/// <summary>
/// What is known of operations beside what is shown: where each began from, and whether this program runs it. What other replicas keep
/// in the home cluster goes from here into the log.
/// </summary>
internal sealed class OperationRegistry(OperationLog log, ClusterWatchers clusters, TimeProvider time) : IHostedService
{
    private static readonly TimeSpan Between = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(1);
    private readonly ConcurrentDictionary<string, OperationOrigin> origins = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, bool> mine = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string> read = new(StringComparer.Ordinal);

    /// <summary>
    /// Raised for an operation that runs here and should not any longer: asked for elsewhere, or ended by another replica.
    /// </summary>
    public event Action<string, string>? StopAsked;

    private ClusterRecords Records => clusters.Records;

    /// <summary>Waits a moment for what is kept: whether there is a stop, whether a key was used before.</summary>
    public async Task ReadAsync(CancellationToken ct)
    {
        var from = time.GetTimestamp();
        while (!Records.IsRead && clusters.Current[0].Connected && time.GetElapsedTime(from) < Patience)
        {
            await Task.Delay(Between, time, ct);
        }
    }

    public OperationOrigin? OriginOf(string id) => origins.GetValueOrDefault(id);

    public bool IsMine(string id) => mine.ContainsKey(id);

    /// <summary>This program writes it from now on.</summary>
    public void Adopt(string id, OperationOrigin origin) => (origins[id], mine[id]) = (origin, true);

    public void Leave(string id) => mine.TryRemove(id, out _);

    /// <summary>Origins of operations that are listed no longer.</summary>
    public void Forget()
    {
        foreach (var forgotten in origins.Keys.Where(id => log.Find(id) is null && !IsMine(id)))
        {
            origins.TryRemove(forgotten, out _);
        }
    }

    /// <returns>The operation as the home cluster has it now. Null: it has none, or it cannot be asked.</returns>
    public async Task<OperationRecord?> FindAsync(string id, CancellationToken ct)
    {
        try
        {
            var record = await Records.ReadAsync(OperationRecord.NameOf(id), ct) is { } found ? OperationRecord.Read(found) : null;
            if (record is not null)
            {
                Learn(record);
            }
            return record;
        }
        catch (ApiAnswerException)
        {
            return null;
        }
    }

    /// <summary>Learns of operations that the watch has not told of yet.</summary>
    /// <returns>False: the home cluster did not answer.</returns>
    public async Task<bool> CatchUpAsync(CancellationToken ct)
    {
        try
        {
            foreach (var record in (await Records.ListAsync(ct)).Where(record => OperationRecord.Is(record.Name)))
            {
                if (OperationRecord.Read(record) is { } operation && log.Find(operation.View.Id) is null)
                {
                    Learn(operation);
                }
            }
            return true;
        }
        catch (ApiAnswerException e)
        {
            return e.Forbidden;
        }
    }

    public Task StartAsync(CancellationToken cancellationToken)
    {
        Records.Changed += OnRecords;
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken)
    {
        Records.Changed -= OnRecords;
        return Task.CompletedTask;
    }

    private void OnRecords()
    {
        lock (read)
        {
            var kept = Records.Current.Where(record => OperationRecord.Is(record.Name)).ToDictionary(
                record => record.Name, StringComparer.Ordinal);
            foreach (var deleted in read.Keys.Except(kept.Keys).ToArray())
            {
                read.Remove(deleted);
            }
            foreach (var record in kept.Values)
            {
                if (read.TryGetValue(record.Name, out var seen) && seen == record.Version)
                {
                    continue;
                }
                read[record.Name] = record.Version;
                if (OperationRecord.Read(record) is { } operation)
                {
                    Learn(operation);
                }
            }
        }
    }

    private void Learn(OperationRecord record)
    {
        var id = record.View.Id;
        origins[id] = record.Origin;
        var (known, undo) = (log.Find(id)?.TimeLimit, log.Find(id)?.Undo);
        var limit = known is null or { Status: TimeLimitView.Waiting } ? record.View.TimeLimit : known;
        if (!IsMine(id))
        {
            var left = log.Find(id)?.Story?.Left ?? [];
            log.Learn(record.View with
            {
                TimeLimit = limit,
                Undo = undo,
                Story = record.View.Story is { } story ? story with { Left = left } : null,
            });
        }
        else if (log.Find(id) is { IsRunning: true })
        {
            if (record.Cancel is not null || !record.View.IsRunning)
            {
                StopAsked?.Invoke(id, record.Cancel ?? "another replica");
            }
            if (record.View.Story is not null)
            {
                log.Change(id, view => StoryCommands.Hear(view, record.Ask, record.Stage, time.GetUtcNow()));
            }
            log.Note(id, view => view.TimeLimit?.Status == limit?.Status ? view : view with { TimeLimit = limit });
        }
    }
}
