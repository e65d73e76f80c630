using Polly;
using Polly.RateLimiting;
using Polly.Timeout;
using StackExchange.Redis;

internal static class Resilient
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

    /// <param name="urls">The members of an Active-Active database, the nearest first. With one, hedging is a retry.</param>
    public static async Task MapResilientCartAsync(this WebApplication app, string[] urls)
    {
        var members = urls.Select(url => new Member(new Uri(url).Authority)).ToArray();
        await Task.WhenAny(members.Select(member => member.Connection));

        app.MapGet("/cart", async (HttpRequest request) =>
        {
            // The id is chosen outside of the pipeline, so every attempt makes the same write.
            var id = request.Headers["Idempotency-Key"].FirstOrDefault() ?? Guid.NewGuid().ToString();
            var attempts = 0;
            try
            {
                var kettles = await Pipeline.ExecuteAsync(async token =>
                {
                    var member = members[(Interlocked.Increment(ref attempts) - 1) % members.Length];
                    // StackExchange.Redis takes no token. Without WaitAsync, neither the timeout nor hedging could end the wait.
                    return await member.RunAsync(redis => AddKettleAsync(redis, id)).WaitAsync(token);
                });
                return Results.Ok(new { kettles });
            }
            catch (RateLimiterRejectedException)
            {
                return Results.StatusCode(StatusCodes.Status429TooManyRequests);
            }
            catch (Exception error) when (error is TimeoutRejectedException or RedisTimeoutException)
            {
                return Results.StatusCode(StatusCodes.Status504GatewayTimeout);
            }
            catch (Exception error) when (error is RedisException or ObjectDisposedException)
            {
                return Results.StatusCode(StatusCodes.Status500InternalServerError);
            }
        });
    }

    // A write may run twice, and in both databases. INCR would count it twice; a set has each id once.
    private static async Task<long> AddKettleAsync(IDatabase redis, string id)
    {
        var added = redis.SetAddAsync("kettles", id);
        var count = redis.SetLengthAsync("kettles");
        await Task.WhenAll(added, count);
        return await count;
    }

    private sealed class Member(string address)
    {
        private readonly Lock gate = new();

        public Task<ConnectionMultiplexer> Connection { get; private set; } = ConnectAsync(address);

        public async Task<T> RunAsync<T>(Func<IDatabase, Task<T>> commands)
        {
            var connection = Connection;
            var redis = await connection;
            try
            {
                return await commands(redis.GetDatabase());
            }
            catch (RedisServerException error) when (error.Message.StartsWith("READONLY", StringComparison.Ordinal))
            {
                // After a failover, an open connection may lead to a replica. One of the failed requests replaces it.
                lock (gate)
                {
                    if (Connection == connection)
                    {
                        Connection = ConnectAsync(address);
                        _ = redis.CloseAsync();
                    }
                }
                throw;
            }
        }

        private static Task<ConnectionMultiplexer> ConnectAsync(string address) => ConnectionMultiplexer.ConnectAsync(address, options =>
        {
            // The service also starts while Redis is down.
            options.AbortOnConnectFail = false;
            // While there is no connection, a command fails at once. By default it is queued, and may run after its request has failed.
            options.BacklogPolicy = BacklogPolicy.FailFast;
            // The client replaces a connection that has been silent for four times this long.
            options.AsyncTimeout = 400;
            // By default the delays start at 2.5 s and grow.
            options.ReconnectRetryPolicy = new LinearRetry(500);
        });
    }
}
