using System.Collections.Immutable;
using DemoApp.Features.Reports.Model;

namespace DemoApp.Features.Reports.Storage;

/// <summary>
/// Lets all viewers share each read of the store for a moment, so that a room costs the API server no more than one viewer. It keeps the
/// stored records, because what a response shows of them depends on the caller.
/// </summary>
internal sealed class CachedReportStore(IReportKeeper store, TimeProvider time) : IReportKeeper
{
    private static readonly TimeSpan Lifetime = TimeSpan.FromSeconds(3);

    private readonly Lock gate = new();
    private readonly Dictionary<string, Task> reads = [];
    private long clearedAt;

    public Task KeepAsync(Report report, CancellationToken cancellationToken) => store.KeepAsync(report, cancellationToken);

    public Task<ImmutableArray<ReportSummary>> ListAsync(CancellationToken cancellationToken) =>
        ShareAsync("summaries", store.ListAsync, cancellationToken);

    public Task<IEnumerable<string>> IdsAsync(CancellationToken cancellationToken) => ShareAsync("ids", store.IdsAsync, cancellationToken);

    /// <summary>An id comes from an address, so one that the store does not list causes no read.</summary>
    public async Task<Report?> FindAsync(string id, CancellationToken cancellationToken) => (await IdsAsync(cancellationToken)).Contains(id)
        ? await ShareAsync(id, token => store.FindAsync(id, token), cancellationToken)
        : null;

    /// <summary>An error is shared too. A viewer who leaves does not cancel the read for the others.</summary>
    private Task<T> ShareAsync<T>(string key, Func<CancellationToken, Task<T>> read, CancellationToken ct)
    {
        lock (gate)
        {
            if (time.GetElapsedTime(clearedAt) >= Lifetime)
            {
                reads.Clear();
                clearedAt = time.GetTimestamp();
            }
            if (!reads.TryGetValue(key, out var shared))
            {
                reads[key] = shared = read(CancellationToken.None);
            }
            return ((Task<T>)shared).WaitAsync(ct);
        }
    }
}
