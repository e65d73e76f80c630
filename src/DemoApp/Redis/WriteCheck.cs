using System.Collections.Immutable;
using DemoApp.Redis.Connections;
using DemoApp.Redis.Probing;
using StackExchange.Redis;

namespace DemoApp.Redis;

/// <summary>Writes one expiring key in each database in turn, and waits for each write to arrive in the other databases.</summary>
internal sealed class WriteCheck(TestdbOptions options, TimeProvider time, ILogger<WriteCheck> logger)
{
    public static readonly TimeSpan ArrivalTimeout = TimeSpan.FromSeconds(4);

    private static readonly TimeSpan Expiry = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    /// <returns>A result for each site up to the first that fails, so that the timeouts do not add up.</returns>
    public async Task<List<WriteResult>> RunAsync(CancellationToken ct)
    {
        // The prefix keeps the key within the shop's ACL.
        var key = $"shop:check:{Guid.NewGuid():N}";
        // The list of applications leaves out clients of this name.
        var connections = options.Sites.ToDictionary(
            site => site.Name,
            site => new TestdbConnection(site.Access, 1, options, time, logger) { ClientName = ReplicationWatch.Name });
        try
        {
            var failures = await Task.WhenAll(connections.Values.Select(connection => connection.ReplaceAsync(ct)));
            if (connections.Keys.Zip(failures).FirstOrDefault(pair => pair.Second is not null) is (var failed, { } failure))
            {
                return [new(failed, failure.Detail, [])];
            }

            List<WriteResult> results = [];
            foreach (var site in connections.Keys)
            {
                results.Add(await WriteAsync(site, key, connections, ct));
                if (results[^1] is not { Error: null, MissingIn: [] })
                {
                    break;
                }
            }
            return results;
        }
        finally
        {
            await Task.WhenAll(connections.Values.Select(connection => connection.DisposeAsync().AsTask()));
        }
    }

    private async Task<WriteResult> WriteAsync(
        string site, string key, Dictionary<string, TestdbConnection> connections, CancellationToken ct)
    {
        try
        {
            var database = connections[site].Database!;
            connections[site].Access.ServerId = await DatabaseFacts.IdentityAsync(database).WaitAsync(options.ProbeLimit, time, ct);
            await database.StringSetAsync(key, site, Expiry).WaitAsync(options.ProbeLimit, time, ct);
            var others = connections.Keys.Where(other => other != site).ToArray();
            var arrived = await Task.WhenAll(others.Select(other => ArrivesAsync(connections[other].Database!, key, site, ct)));
            return new(site, null, [.. others.Where((_, index) => !arrived[index])]);
        }
        catch (Exception e) when (e is RedisException or RedisCommandException or TimeoutException)
        {
            return new(site, TestdbFailure.FindServerError(e)?.Detail ?? e.Message, []);
        }
    }

    private async Task<bool> ArrivesAsync(IDatabase database, string key, string value, CancellationToken ct)
    {
        var started = time.GetTimestamp();
        while (await database.StringGetAsync(key).WaitAsync(options.ProbeLimit, time, ct) != value)
        {
            if (time.GetElapsedTime(started) > ArrivalTimeout)
            {
                return false;
            }
            await Task.Delay(PollInterval, time, ct);
        }
        return true;
    }
}

/// <param name="Error">Why the site's write could not be made or followed; null if it could.</param>
/// <param name="MissingIn">The sites in which the write did not arrive.</param>
internal sealed record WriteResult(string Site, string? Error, ImmutableArray<string> MissingIn);
