// Fails over between the clusters, and back once the first has caught up. Start it with: dotnet run LagAware.cs
#:package StackExchange.Redis@4.0.39
#:property PublishAot=false
using System.Net;
using StackExchange.Redis;
using StackExchange.Redis.Availability;

var members = Env("REDIS_URLS").Split(',').Zip(Env("REDIS_API_URLS").Split(',')).Select((urls, index) =>
{
    var lagAware = new LagAwareOptions
    {
        RestEndpoint = new Uri(urls.Second),
        Credentials = _ => new(new NetworkCredential(Env("REDIS_API_USER"), Env("REDIS_API_PASSWORD"))),
    };
    lagAware.TrustIssuer(Env("REDIS_API_CA_FILE"));
    var address = new Uri(urls.First).Authority;
    return new ConnectionGroupMember($"{address},asyncTimeout=500,syncTimeout=500,abortConnect=false", address)
    {
        Weight = 1.0 / (index + 1),
        FailbackHealthCheck = HealthCheck.LagAware(lagAware),
    };
});
await using var group = await ConnectionMultiplexer.ConnectGroupAsync(
    [.. members], new MultiGroupOptions.Builder { HealthCheckInterval = TimeSpan.FromSeconds(1) });

while (true)
{
    try
    {
        var visits = await group.GetDatabase().StringIncrementAsync("visits");
        Console.WriteLine($"{group.ActiveMember?.Name} {visits}");
    }
    catch (Exception e) when (e is RedisException or RedisTimeoutException)
    {
        Console.WriteLine(e.Message);
    }
    await Task.Delay(200);
}

static string Env(string name) => Environment.GetEnvironmentVariable(name) ?? throw new InvalidOperationException($"Set {name}.");
