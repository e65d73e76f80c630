using Polly;
using Polly.RateLimiting;
using Polly.Timeout;
using StackExchange.Redis;

internal static partial class Resilient
{
    // A call passes the strategies from top to bottom.
    private static readonly ResiliencePipeline<long> Pipeline = new ResiliencePipelineBuilder<long>()
        // Requests pile up while Redis is silent. Beyond the limit they are rejected at once.
        .AddConcurrencyLimiter(permitLimit: 1000)
        // The timeout is outside of hedging, so both attempts together have this much time.
        .AddTimeout(TimeSpan.FromSeconds(1))
        // A second attempt starts after a failure or after 200 ms of silence. The first reply wins.
        .AddHedging(new() { MaxHedgedAttempts = 1, Delay = TimeSpan.FromMilliseconds(200) })
        .Build();

    // The call gets the number of its attempt, from 0, so that it can choose another connection.
    private static async Task<long> CallAsync(Func<int, Task<long>> call)
    {
        var attempt = -1;
        // StackExchange.Redis takes no token. Without WaitAsync, neither the timeout nor hedging could end the wait.
        return await Pipeline.ExecuteAsync(async token => await call(Interlocked.Increment(ref attempt)).WaitAsync(token));
    }

    /// <param name="urls">The members of an Active-Active database, the nearest first. With one, hedging is a retry.</param>
    public static async Task MapResilientCartAsync(this WebApplication app, string[] urls)
    {
        var members = urls.Select(url => new Member(CreateOptions(new Uri(url), app.Configuration["REDIS_CA_FILE"]))).ToArray();
        await Task.WhenAny(members.Select(member => member.Connection));

        app.MapPost("/cart", AddToCartAsync);

        async Task<IResult> AddToCartAsync(HttpRequest request)
        {
            // The id is chosen outside of the pipeline, so every attempt makes the same write.
            var id = request.Headers["Idempotency-Key"].FirstOrDefault() ?? Guid.NewGuid().ToString();
            try
            {
                var kettles = await CallAsync(attempt => members[attempt % members.Length].RunAsync(redis => AddKettleAsync(redis, id)));
                return Results.Ok(new { kettles });
            }
            catch (Exception error) when (GetStatus(error) is { } status)
            {
                LogFailure(app.Logger, status, error.Message);
                return Results.StatusCode(status);
            }
        }
    }

    private static int? GetStatus(Exception error) => error switch
    {
        RateLimiterRejectedException => StatusCodes.Status429TooManyRequests,
        TimeoutRejectedException or RedisTimeoutException => StatusCodes.Status504GatewayTimeout,
        RedisException or RedisCommandException => StatusCodes.Status500InternalServerError,
        _ => null,
    };

    [LoggerMessage(LogLevel.Warning, "The cart answered {Status}: {Reason}")]
    private static partial void LogFailure(ILogger logger, int status, string reason);

    // A write may run twice, and in both databases. INCR would count it twice; a set has each id once.
    private static async Task<long> AddKettleAsync(IDatabase redis, string id)
    {
        var added = redis.SetAddAsync("kettles", id);
        // Redis deletes a cart that nobody has changed for a day.
        var expiry = redis.KeyExpireAsync("kettles", TimeSpan.FromDays(1));
        var count = redis.SetLengthAsync("kettles");
        await Task.WhenAll(added, expiry, count);
        return await count;
    }

    private static ConfigurationOptions CreateOptions(Uri url, string? caFile)
    {
        ushort database = 0;
        var hasValidPath = url.AbsolutePath is "/" || ushort.TryParse(url.AbsolutePath.TrimStart('/'), out database);
        if (!hasValidPath || url is not { Scheme: "redis" or "rediss", Host: not "", Query: "", Fragment: "" })
        {
            // The message leaves the URL out, because it may contain a password.
            throw new FormatException("A Redis URL must be redis[s]://[USER:PASSWORD@]HOST[:PORT][/DATABASE], with nothing after that.");
        }
        var credentials = url.UserInfo.Split(':', 2).Select(Uri.UnescapeDataString).ToArray();
        var options = new ConfigurationOptions
        {
            EndPoints = { { url.IdnHost, url.IsDefaultPort ? 6379 : url.Port } },
            Ssl = url.Scheme is "rediss",
            User = credentials is [not "", _] ? credentials[0] : null,
            Password = credentials[^1],
            DefaultDatabase = database,
            // The service also starts while Redis is down.
            AbortOnConnectFail = false,
            // While there is no connection, a command fails at once. By default it is queued, and may run after its request has failed.
            BacklogPolicy = BacklogPolicy.FailFast,
            // The client replaces a connection that has been silent for four times this long.
            AsyncTimeout = 400,
            // By default the delays start at 2.5 s and grow.
            ReconnectRetryPolicy = new LinearRetry(500),
        };
        if (caFile is not null)
        {
            options.TrustIssuer(caFile);
        }
        return options;
    }

    private sealed class Member(ConfigurationOptions options)
    {
        private static readonly TimeProvider Time = TimeProvider.System;
        private readonly Lock gate = new();
        private long replacedAt;

        public Task<ConnectionMultiplexer> Connection { get; private set; } = ConnectionMultiplexer.ConnectAsync(options);

        public async Task<T> RunAsync<T>(Func<IDatabase, Task<T>> commands)
        {
            var connection = Connection;
            var redis = await connection;
            try
            {
                return await commands(redis.GetDatabase());
            }
            catch (Exception error) when (LeadsToReplica(redis, error))
            {
                // After a failover, a connection may lead to a replica. One of the failed requests replaces it.
                // The address may still lead there too, so this happens at most twice a second.
                lock (gate)
                {
                    if (Connection == connection && Time.GetElapsedTime(replacedAt) > TimeSpan.FromMilliseconds(500))
                    {
                        replacedAt = Time.GetTimestamp();
                        Connection = ConnectionMultiplexer.ConnectAsync(options);
                        _ = CloseLaterAsync(redis);
                    }
                }
                throw;
            }
        }

        // Other requests still use the old connection. They get the server's own error, or their timeout, before it closes.
        private static async Task CloseLaterAsync(ConnectionMultiplexer redis)
        {
            await Task.Delay(TimeSpan.FromSeconds(2), Time);
            await redis.DisposeAsync();
        }

        // A client that knows its server to be a replica refuses writes by itself, so it never gets READONLY.
        private static bool LeadsToReplica(ConnectionMultiplexer redis, Exception error) =>
            error.Message.StartsWith("READONLY", StringComparison.Ordinal) || redis.GetServers().Any(server => server.IsReplica);
    }
}
