using StackExchange.Redis;

var app = WebApplication.Create();
if (args.Contains("--resilient"))
{
    var urls = app.Configuration["REDIS_URLS"] ?? "redis://127.0.0.1:11069,redis://127.0.0.1:12069";
    await app.MapResilientCartAsync(urls.Split(','));
}
else
{
    var redis = await ConnectionMultiplexer.ConnectAsync(app.Configuration.GetConnectionString("redis") ?? "127.0.0.1:11069");
    app.MapPost("/cart", async () =>
    {
        try
        {
            return Results.Ok(new { kettles = await redis.GetDatabase().HashIncrementAsync("cart", "kettles") });
        }
        catch (Exception error) when (error is RedisException or RedisTimeoutException)
        {
            return Results.StatusCode(StatusCodes.Status503ServiceUnavailable);
        }
    });
}
await app.RunAsync($"http://127.0.0.1:{app.Configuration["PORT"] ?? "5000"}");
