using DemoApp.Platform;
using DemoApp.Redis.Probing;
using Microsoft.Extensions.Logging;
using StackExchange.Redis;

namespace DemoApp.Redis.Connections;

/// <summary>
/// Holds the current multiplexer of one route. The library gives a silent socket up after 20 s and comes back on an exponential
/// schedule; here a doubtful multiplexer is replaced as a whole, and the old one lives on until the requests on it have met their deadline.
/// </summary>
/// <param name="tries">
/// How many times in a row a newcomer must be turned away before the address counts as refusing: behind one that spreads, the next
/// connection may lead to a database that is well.
/// </param>
internal sealed partial class TestdbConnection(
    TestdbAccess access, int tries, TestdbOptions options, TimeProvider time, ILogger logger) : IAsyncDisposable
{
    public const string ShopClientName = "demoapp-shop";

    /// <summary>The prefix keeps the key within the shop's ACL.</summary>
    private const string ProbeKey = "shop:probe";

    private readonly CancellationTokenSource closing = new();
    private volatile ConnectionMultiplexer? current;
    private ConfigurationOptions? settings;
    private long renewedAt;
    private bool isTold;
    private int socketChanges;

    public TestdbAccess Access => access;

    /// <summary>As CLIENT LIST shows it.</summary>
    public string ClientName { get; init; } = ShopClientName;

    /// <summary>Raised by the library when it notices a broken socket, often long before a request does.</summary>
    public event Action? Broken;

    public IDatabase? Database => current?.GetDatabase();

    /// <summary>Grows whenever the socket is replaced or lost. The library reconnects by itself, often before a probe fails.</summary>
    public int SocketChanges => Volatile.Read(ref socketChanges);

    /// <summary>Whether it is connected to at least one node of a Redis Cluster.</summary>
    public bool HasShards => current is { IsConnected: true } connected && ShardProbe.IsCluster(connected.GetDatabase());

    /// <summary>Whether the address is that of a Sentinel, which the library asks for the primary.</summary>
    private bool HasServiceName => access.Address.ToOptions().ServiceName is not null;

    /// <summary>A PING on a fresh socket; the best of several at once where the address spreads.</summary>
    public async Task<PingResult> PingAfreshAsync(CancellationToken cancellationToken)
    {
        using var others = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var underway = Enumerable.Range(0, tries).Select(_ => RawPing.SendAsync(access, null, options.ProbeLimit, time, others.Token)).ToList();
        try
        {
            while (true)
            {
                var first = await Task.WhenAny(underway);
                underway.Remove(first);
                var result = await first;
                if (result.IsServing || underway.Count == 0)
                {
                    return result;
                }
            }
        }
        finally
        {
            await others.CancelAsync();
            await ((Task)Task.WhenAll(underway)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>A PING on the connection in use.</summary>
    public Task<PingResult> PingAsync(CancellationToken cancellationToken) => AskAsync(
        Database, static database => database.PingAsync(), cancellationToken);

    /// <summary>
    /// Tests the commands of a page without storing anything: ZADD XX changes only a member that exists, and none does. A replica and a
    /// database without memory refuse it all the same.
    /// </summary>
    public static Task SendWriteProbeAsync(IDatabase database) => Task.WhenAll(
        database.SortedSetAddAsync(ProbeKey, "probe", 0, SortedSetWhen.Exists | SortedSetWhen.GreaterThan),
        database.HashGetAllAsync(ProbeKey));

    /// <summary>Sends <see cref="SendWriteProbeAsync"/> on the connection in use.</summary>
    public Task<PingResult> ProbeWritesAsync(CancellationToken cancellationToken) =>
        AskAsync(Database, SendWriteProbeAsync, cancellationToken);

    /// <summary>Reads one key from each primary of a Redis Cluster, on the connection in use.</summary>
    public Task<PingResult> ProbeShardsAsync(CancellationToken cancellationToken) => ProbeShardsAsync(Database!, cancellationToken);

    /// <summary>Connects anew and swaps. Null when it worked, otherwise what stood in the way.</summary>
    public async Task<PingResult?> ReplaceAsync(CancellationToken cancellationToken)
    {
        try
        {
            var now = access.Read();
            var fresh = await FirstAsync(now, cancellationToken);
            if (await ProbeShardsAsync(fresh.GetDatabase(), CancellationToken.None) is { IsServing: false } failure)
            {
                await using var unused = fresh;
                if (await ShardProbe.HidesNodesAsync(fresh.GetDatabase()))
                {
                    return ServerComplaint.HiddenNodes;
                }
                // The library takes a redirect to the node that it believes it has asked for a broken connection.
                var isUnreachable = !failure.Talks || failure == ServerComplaint.MissingShard;
                return isUnreachable && now.Tunnel is GivenAddressTunnel { RuledOutBy: { } rule }
                    ? ServerComplaint.RuledOutNode(rule)
                    : failure;
            }
            settings = now;
            fresh.ConnectionFailed += (_, _) =>
            {
                Interlocked.Increment(ref socketChanges);
                Broken?.Invoke();
            };
            if (Interlocked.Exchange(ref current, fresh) is { } old)
            {
                Interlocked.Increment(ref socketChanges);
                _ = RetireAsync(old);
            }
            return null;
        }
        catch (TimeoutException error) when (error is not RedisTimeoutException)
        {
            // The library keeps asking a Sentinel whose primary is down.
            if (HasServiceName && await FindRejectionAsync(cancellationToken) == ServerComplaint.UnusablePrimary)
            {
                return ServerComplaint.UnusablePrimary with { Status = TestdbStatus.Silent };
            }
            return new(TestdbStatus.Silent, null, "accepts connections but does not finish the handshake");
        }
        catch (RedisConnectionException error) when (error.FailureType == ConnectionFailureType.AuthenticationFailure)
        {
            return new(TestdbStatus.Refused, null, "answers, but rejects the password") { Talks = true };
        }
        catch (AccessException error)
        {
            return new(TestdbStatus.Refused, null, $"not connected: {error.Message}");
        }
        catch (Exception error) when (error is RedisException or TimeoutException)
        {
            Log.ConnectFailed(logger, access.Endpoint, error.Message, error);
            return await FindRejectionAsync(cancellationToken) ?? new(TestdbStatus.Refused, null, "no connection");
        }
    }

    /// <summary>
    /// Connects anew when a password or a certificate was replaced, while the old ones are still good for the connection in use. That one
    /// stays when the database does not take the new ones yet.
    /// </summary>
    public async Task RenewAsync(CancellationToken cancellationToken)
    {
        if (settings is null || time.GetElapsedTime(renewedAt) < options.QuietProbeInterval)
        {
            return;
        }
        renewedAt = time.GetTimestamp();
        if (access.IsUnchanged(settings))
        {
            return;
        }
        var obstacle = await ReplaceAsync(cancellationToken);
        if (obstacle is null)
        {
            Log.Renewed(logger, access.Endpoint);
        }
        else if (!isTold)
        {
            Log.NotRenewed(logger, access.Endpoint, obstacle.Value.Detail);
        }
        isTold = obstacle is not null;
    }

    public async ValueTask DisposeAsync()
    {
        await closing.CancelAsync();
        if (Interlocked.Exchange(ref current, null) is { } last)
        {
            await last.DisposeAsync();
        }
        closing.Dispose();
    }

    /// <summary>
    /// The first of several connections, each begun when those before it hesitate: behind a service that spreads over two databases, one
    /// alive and one dead, every other connection meets the dead one.
    /// </summary>
    /// <exception cref="TimeoutException">No connection was established in time.</exception>
    private async Task<ConnectionMultiplexer> FirstAsync(ConfigurationOptions now, CancellationToken cancellationToken)
    {
        using var patience = new LinkedTimeout(ConnectionSettings.ConnectTimeout(options), time, cancellationToken);
        var underway = new List<Task<ConnectionMultiplexer>>();
        var turnedAway = 0;
        // A second connection helps only where it may reach another database.
        var hedgeAfter = tries == 1 ? Timeout.InfiniteTimeSpan : options.HedgeAfter;
        try
        {
            while (!patience.Token.IsCancellationRequested)
            {
                underway.Add(ConnectionMultiplexer.ConnectAsync(ConnectionSettings.Of(now, ClientName, options)));
                var hesitation = Task.Delay(hedgeAfter, time, patience.Token);
                var first = await Task.WhenAny([hesitation, .. underway]);
                if (first is Task<ConnectionMultiplexer> made)
                {
                    underway.Remove(made);
                    if (made.IsCompletedSuccessfully || ++turnedAway == tries)
                    {
                        return await made;
                    }
                }
            }
            cancellationToken.ThrowIfCancellationRequested();
            throw new TimeoutException();
        }
        finally
        {
            underway.ForEach(late => _ = AbandonAsync(late));
        }
    }

    private async Task<PingResult> ProbeShardsAsync(IDatabase database, CancellationToken cancellationToken)
    {
        var reads = await Task.WhenAll(
            ShardProbe.ChooseKeys(database).Select(key => AskAsync(database, shard => shard.HashGetAllAsync(key), cancellationToken)));
        var failures = reads.Where(read => !read.IsServing).OrderByDescending(read => read.Talks).ToArray();
        return failures switch
        {
            [] => new(TestdbStatus.Serving, reads.Max(read => read.Latency), null),
            [{ Talks: false }, ..] when failures.Length < reads.Length => ServerComplaint.MissingShard,
            [var first, ..] => first,
        };
    }

    private async Task<PingResult> AskAsync(IDatabase? database, Func<IDatabase, Task> question, CancellationToken cancellationToken)
    {
        if (database is null)
        {
            return new(TestdbStatus.Unknown, null, "not connected yet");
        }
        using var patience = new LinkedTimeout(options.ProbeLimit, time, cancellationToken);
        var started = time.GetTimestamp();
        try
        {
            await question(database).WaitAsync(patience.Token);
            return new(TestdbStatus.Serving, time.GetElapsedTime(started), null);
        }
        catch (Exception error) when (
            error is TimeoutException || (error is OperationCanceledException && !cancellationToken.IsCancellationRequested))
        {
            return new(TestdbStatus.Silent, null, $"no answer within {options.ProbeLimit.TotalMilliseconds:0} ms");
        }
        catch (RedisServerException error)
        {
            // An error that is no complaint is an answer too.
            return ServerComplaint.Of(error.Message) ?? new(TestdbStatus.Serving, time.GetElapsedTime(started), null);
        }
        catch (RedisCommandException error)
        {
            // The library has refused to send the command.
            return ServerComplaint.OfLibrary(error.Message) ?? new(TestdbStatus.Refused, null, $"not asked: {error.Message}");
        }
        catch (Exception error) when (error is RedisException or ObjectDisposedException)
        {
            return ServerComplaint.OfLibrary(error.Message) ?? new(TestdbStatus.Refused, null, "connection lost");
        }
    }

    /// <summary>The library does not say why a server was of no use to it. SELECT shows a Sentinel and a missing database.</summary>
    public async Task<PingResult?> FindRejectionAsync(CancellationToken cancellationToken)
    {
        string[] select = ["SELECT", $"{access.Address.ToOptions().DefaultDatabase ?? 0}"];
        var result = await RawPing.SendCommandAsync(select, access, null, options.ProbeLimit, time, cancellationToken);
        if (HasServiceName && result == ServerComplaint.Sentinel)
        {
            return ServerComplaint.UnusablePrimary;
        }
        return result.Talks ? result : null;
    }

    private async Task RetireAsync(ConnectionMultiplexer old)
    {
        try
        {
            await Task.Delay(options.Deadline * 1.5, time, closing.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await old.DisposeAsync();
        }
        catch (Exception error) when (error is RedisException or ObjectDisposedException or TimeoutException)
        {
            Log.ConnectFailed(logger, access.Endpoint, error.Message, error);
        }
    }

    private static async Task AbandonAsync(Task<ConnectionMultiplexer> connecting)
    {
        try
        {
            await (await connecting).DisposeAsync();
        }
        catch (Exception error) when (error is RedisException or TimeoutException or ObjectDisposedException)
        {
            // It was given up already; nobody waits for its reason.
        }
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Debug, Message = "Connection to {Endpoint}: {Reason}")]
        public static partial void ConnectFailed(ILogger logger, string endpoint, string reason, Exception cause);

        [LoggerMessage(Level = LogLevel.Information, Message = "{Endpoint}: connected with the new password or certificate")]
        public static partial void Renewed(ILogger logger, string endpoint);

        [LoggerMessage(
            Level = LogLevel.Warning, Message = "{Endpoint}: a new password or certificate is not used yet ({Reason}); the old connection stays")]
        public static partial void NotRenewed(ILogger logger, string endpoint, string? reason);
    }
}
