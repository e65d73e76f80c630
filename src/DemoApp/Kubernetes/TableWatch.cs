using System.Text.Json;

namespace DemoApp.Kubernetes;

/// <summary>One collection kept up to date: list, then watch from that version; list again after an error. Never gives up.</summary>
/// <param name="gate">The watch changes only under this lock, so whoever holds it reads a table and flags that belong together.</param>
internal sealed class TableWatch(ApiReader api, string path, TimeProvider time, Lock gate, Action changed)
{
    private static readonly TimeSpan FirstBackoff = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan LongestBackoff = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MinWatchDuration = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan ListLimit = TimeSpan.FromSeconds(10);
    private volatile KubernetesTable current = KubernetesTable.Empty;
    private volatile string? denied;

    public KubernetesTable Current => current;

    /// <summary>The server has answered the first question, if only that there is no such collection or that it may not be seen.</summary>
    public bool IsListed { get; private set; }

    /// <summary>
    /// The verb this program lacks here, as a Role has it; null: none. Without <c>watch</c> the list is read again and again.
    /// </summary>
    public string? Denied => denied;

    /// <param name="ct">Ends the watch; cancel and run again to begin with a fresh list.</param>
    public async Task RunAsync(CancellationToken ct)
    {
        var backoff = FirstBackoff;
        while (!ct.IsCancellationRequested)
        {
            var (asking, started) = ("list", time.GetTimestamp());
            void Allowed()
            {
                if (denied is not null)
                {
                    Set(current, null);
                }
            }
            try
            {
                if (await ListAsync(ct) is not { } listed)
                {
                    Set(KubernetesTable.Empty, null);
                }
                else
                {
                    asking = "watch";
                    Set(listed, denied == "watch" ? denied : null);
                    await FollowAsync(listed.Version, Allowed, ct);
                }
            }
            catch (ApiAnswerException e) when (e.Forbidden)
            {
                // What was seen while it was allowed is not known to be so any more.
                Set(asking == "list" ? KubernetesTable.Empty : current, asking);
                backoff = LongestBackoff;
            }
            catch (ApiAnswerException e) when (e.RetryAfter > backoff)
            {
                backoff = e.RetryAfter.Value;
            }
            catch (Exception e) when (e is not OutOfMemoryException)
            {
                // The cluster's probe reports the error. Only a watch that had lasted is retried at once.
                backoff = time.GetElapsedTime(started) > LongestBackoff ? FirstBackoff : backoff;
            }
            await Task.Delay(backoff, time, ct).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            backoff = backoff * 2 < LongestBackoff ? backoff * 2 : LongestBackoff;
        }
    }

    private async Task<KubernetesTable?> ListAsync(CancellationToken ct)
    {
        using var limit = new CancellationTokenSource(ListLimit, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(ct, limit.Token);
        return await api.ListAsync(path, either.Token);
    }

    /// <summary>Reopens the watch each time it times out. Returns if the server ends one at once, so that the caller backs off.</summary>
    private async Task FollowAsync(string version, Action allowed, CancellationToken ct)
    {
        long started;
        do
        {
            started = time.GetTimestamp();
            using var limit = new CancellationTokenSource(ApiReader.WatchLimit, time);
            using var either = CancellationTokenSource.CreateLinkedTokenSource(ct, limit.Token);
            await foreach (var (type, table) in api.WatchAsync(path, version, allowed, either.Token))
            {
                version = VersionOf(table) is { Length: > 0 } seen ? seen : version;
                if (type is "ADDED" or "MODIFIED")
                {
                    Set(current.With(table), null);
                }
                else if (type is "DELETED")
                {
                    Set(current.Without(table), null);
                }
            }
        }
        while (time.GetElapsedTime(started) >= MinWatchDuration);
    }

    private static string VersionOf(JsonElement table) =>
        KubernetesRow.ReadAll(table).Select(r => r.Version).LastOrDefault(v => v.Length > 0) ?? KubernetesTable.VersionOf(table);

    private void Set(KubernetesTable table, string? missing)
    {
        lock (gate)
        {
            (current, denied, IsListed) = (table, missing, true);
        }
        changed();
    }
}
