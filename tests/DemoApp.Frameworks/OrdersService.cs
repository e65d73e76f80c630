using StackExchange.Redis;

namespace DemoApp.Frameworks;

/// <summary>The same service as tests/libraries/sentinel/clients.mjs, with StackExchange.Redis.</summary>
internal static class OrdersService
{
    private static readonly Lock Truth = new();

    public static async Task RunAsync(WebApplicationBuilder builder)
    {
        var advice = builder.Configuration["ADVISED"] is null ? "" : ",syncTimeout=400,asyncTimeout=400,abortConnect=false";
        await using var redis = await ConnectionMultiplexer.ConnectAsync(builder.Configuration.GetConnectionString("redis") + advice);
        builder.Logging.ClearProviders();
        var app = builder.Build();
        app.MapFallback(async (HttpRequest request) =>
        {
            Log($"begin {request.Path.Value}");
            var result = "ok";
            try
            {
                await redis.GetDatabase().SetAddAsync("orders", request.Path.Value);
            }
            catch (Exception e) when (e is RedisException or TimeoutException)
            {
                result = "error";
            }
            Log($"{result} {request.Path.Value}");
            return Results.StatusCode(result is "ok" ? 200 : 503);
        });
        Log("start -");
        await app.RunAsync($"http://127.0.0.1:{builder.Configuration["PORT"]}");

        void Log(string what)
        {
            lock (Truth)
            {
                File.AppendAllText(builder.Configuration["TRUTH"]!, $"{DateTimeOffset.UtcNow.ToUnixTimeMilliseconds()} {what}\n");
            }
        }
    }
}
