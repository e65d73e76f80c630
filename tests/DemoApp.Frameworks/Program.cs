// ASP.NET Core applications for "demoapp test". They log what really happened to the file in TRUTH, as tests/libraries/frameworks do.
using DemoApp.Frameworks;
using Microsoft.AspNetCore.SignalR;
using Microsoft.AspNetCore.SignalR.Client;
using Microsoft.Extensions.Caching.Distributed;
using Microsoft.Extensions.Caching.Hybrid;
using StackExchange.Redis;

var builder = WebApplication.CreateBuilder();
if (args[0] is "orders")
{
    await OrdersService.RunAsync(builder);
    return;
}
var address = $"http://127.0.0.1:{builder.Configuration["PORT"]}";
var isSignalR = args[0] is "signalr";
var connection = builder.Configuration.GetConnectionString("redis")!;
var options = ConfigurationOptions.Parse(connection);
if (builder.Configuration["ADVISED"] is not null)
{
    var subscriber = isSignalR ? "protocol=resp3,keepAlive=1" : "";
    options = ConfigurationOptions.Parse($"{connection},syncTimeout=400,asyncTimeout=400,{subscriber}");
    options.ReconnectRetryPolicy = new LinearRetry(500);
}
builder.Logging.ClearProviders();
builder.Services.AddStackExchangeRedisCache(cache => cache.ConfigurationOptions = options).AddHybridCache();
var signalR = builder.Services.AddSignalR();
if (isSignalR)
{
    signalR.AddStackExchangeRedis(backplane => backplane.Configuration = options);
}

var app = builder.Build();
var truth = new Lock();
app.MapHub<NewsHub>("/news");
app.MapGet("/cart", async (int? id) =>
{
    Log($"request {id}");
    try
    {
        await (isSignalR ? app.Services.GetRequiredService<IHubContext<NewsHub>>().Clients.All.SendAsync("news") : UseCacheAsync(id));
    }
    finally
    {
        Log($"request {id}");
    }
});
app.Urls.Add(address);
Log("start");
await app.StartAsync();

// Each broadcast goes through the backplane, also to a client of the same server.
await using var client = new HubConnectionBuilder().WithUrl($"{address}/news").Build();
client.On("news", () => Log("done"));
await (isSignalR ? client.StartAsync() : Task.CompletedTask);
await app.WaitForShutdownAsync();

async Task UseCacheAsync(int? id)
{
    await app.Services.GetRequiredService<HybridCache>().GetOrCreateAsync($"cart:{id}", _ => ValueTask.FromResult("kettle"));
    _ = id is null ? null : CheckSharedAsync($"cart:{id - 1}");
}

// HybridCache hides its errors, so only an earlier entry in Redis shows that the shared cache works.
async Task CheckSharedAsync(string key) =>
    Log(await app.Services.GetRequiredService<IDistributedCache>().GetAsync(key) is null ? "miss" : "done");

void Log(string what)
{
    lock (truth)
    {
        File.AppendAllText(builder.Configuration["TRUTH"]!, $"{DateTimeOffset.UtcNow.ToUnixTimeMilliseconds()} {what}\n");
    }
}

internal sealed class NewsHub : Hub;
