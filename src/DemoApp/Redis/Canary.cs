using System.Collections.Concurrent;
using DemoApp.Platform.Errors;
using DemoApp.Redis.Connections;
using Polly.RateLimiting;
using StackExchange.Redis;

namespace DemoApp.Redis;

/// <summary>Adds test writes to a set via each shop's route, and reads them back from each cluster's own database.</summary>
internal sealed class Canary(string key, TestdbSites sites, TestdbOptions options, TimeProvider time, ILogger logger) : IAsyncDisposable
{
    // PTTL replies with these numbers in place of a time.
    private const long NoSuchKey = -2;
    private const long NoExpiry = -1;

    private readonly ConcurrentDictionary<string, TestdbConnection> connections = new(StringComparer.Ordinal);

    /// <summary>Writes the member and reads it back, as a request of the site's shop would.</summary>
    /// <returns>The faster of the two round trips, or null if either failed.</returns>
    public async Task<TimeSpan?> WriteAsync(string site, string member, CancellationToken ct)
    {
        try
        {
            var started = time.GetTimestamp();
            await sites.Find(site)!.CallAsync((database, _) => database.SetAddAsync(key, member), ct);
            var writeTime = time.GetElapsedTime(started);
            await sites.Find(site)!.CallAsync((database, _) => database.SetContainsAsync(key, member), ct);
            var readTime = time.GetElapsedTime(started) - writeTime;
            return TimeSpan.FromTicks(Math.Min(writeTime.Ticks, readTime.Ticks));
        }
        catch (Exception e) when (e is OutageException or RateLimiterRejectedException or RedisException)
        {
            return null;
        }
    }

    /// <returns>Those of the members that the site's own database has, or null if it does not respond.</returns>
    public Task<string[]?> FindAsync(string site, string[] members, CancellationToken ct) => CallAsync<string[]>(
        site,
        async database =>
        {
            var isStored = await Task.WhenAll(members.Select(member => database.SetContainsAsync(key, member)));
            return [.. members.Where((_, index) => isStored[index])];
        },
        ct);

    /// <summary>Returns the first keys that a scan of the site's own database finds, or null if it does not respond.</summary>
    public Task<StoredKey[]?> ListKeysAsync(string site, int maxKeys, CancellationToken ct) => CallAsync<StoredKey[]>(
        site,
        async database =>
        {
            var server = database.Multiplexer.GetServers()[0];
            var names = await server.KeysAsync(pageSize: maxKeys).Take(maxKeys).Select(name => name.ToString()).ToArrayAsync(ct);
            var keys = await Task.WhenAll(names.Select(name => DescribeAsync(database, name)));
            return [.. keys.OfType<StoredKey>()];
        },
        ct);

    /// <summary>Returns what the site's own database has of the test writes, the keys and the filler; null if it is down.</summary>
    public Task<DatabaseContent?> ReadAsync(string site, string[] keys, string filler, CancellationToken ct) => CallAsync<DatabaseContent>(
        site,
        async database =>
        {
            var members = await ReadIfTypeAsync(key, RedisType.Set, () => database.SetMembersAsync(key)) ?? [];
            var fillerBytes = await ReadIfTypeAsync(filler, RedisType.String, () => database.StringLengthAsync(filler));
            var exists = await Task.WhenAll(keys.Select(name => database.KeyExistsAsync(name)));
            return new([.. members.Select(member => member.ToString())], [.. keys.Where((_, index) => exists[index])], fillerBytes);

            // A key that was replaced by one of another type has lost its data, and reading it would fail.
            async Task<T?> ReadIfTypeAsync<T>(string name, RedisType type, Func<Task<T>> read) =>
                await database.KeyTypeAsync(name) == type ? await read() : default;
        },
        ct);

    /// <summary>Writes to the site's own database, whichever route its shop takes. Returns null if it does not respond.</summary>
    public Task<WriteReply?> ProbeWriteAsync(string site, CancellationToken ct) =>
        CallAsync(site, database => ReadReplyAsync(database.SetAddAsync(key, site)), ct);

    /// <summary>Stores a value of the given size in the site's own database. Returns null if it does not respond.</summary>
    public Task<WriteReply?> FillAsync(string site, string filler, int bytes, CancellationToken ct) =>
        CallAsync(site, database => ReadReplyAsync(database.StringSetAsync(filler, new string('x', bytes))), ct);

    /// <summary>Deletes the set and the filler from the site's own database, if that responds.</summary>
    public Task DeleteAsync(string site, string filler, CancellationToken ct) =>
        CallAsync(site, database => Task.WhenAll(database.KeyDeleteAsync(key), database.KeyDeleteAsync(filler)), ct);

    public async ValueTask DisposeAsync()
    {
        foreach (var connection in connections.Values)
        {
            await connection.DisposeAsync();
        }
    }

    private static async Task<WriteReply> ReadReplyAsync(Task write)
    {
        try
        {
            await write;
            return new(Error: null);
        }
        catch (RedisServerException e)
        {
            return new(e.Message);
        }
    }

    /// <returns>Null if the key has just gone, or its name is not text.</returns>
    private async Task<StoredKey?> DescribeAsync(IDatabase database, string name) => (long)await database.ExecuteAsync("PTTL", name) switch
    {
        NoSuchKey => null,
        NoExpiry => new(name, null),
        var milliseconds => new(name, time.GetUtcNow().ToUnixTimeMilliseconds() + milliseconds),
    };

    /// <summary>Calls the site's own database, and connects first if necessary. Returns null if the database does not respond.</summary>
    private async Task<T?> CallAsync<T>(string site, Func<IDatabase, Task<T>> call, CancellationToken ct) where T : class
    {
        var connection = connections.GetOrAdd(site, name => new(sites.Find(name)!.Config.Access, 1, options, time, logger));
        try
        {
            if (connection.Database is null)
            {
                var failure = await connection.ReplaceAsync(ct);
                if (failure is not null)
                {
                    return null;
                }
            }
            return await call(connection.Database!).WaitAsync(options.ProbeLimit, time, ct);
        }
        catch (Exception e) when (e is RedisException or TimeoutException)
        {
            // The socket may be dead although the database is not, so the next call connects again.
            connections.TryRemove(site, out _);
            await connection.DisposeAsync();
            return null;
        }
    }
}

/// <param name="Error">Why the database has rejected the write; null if it has accepted it.</param>
internal sealed record WriteReply(string? Error);

/// <param name="ExpiresAt">In Unix milliseconds, because a key may outlive the calendar of .NET; null if it does not expire.</param>
internal sealed record StoredKey(string Name, long? ExpiresAt);

/// <param name="Members">The test writes.</param>
/// <param name="Keys">The requested keys that exist.</param>
internal sealed record DatabaseContent(string[] Members, string[] Keys, long FillerBytes);
