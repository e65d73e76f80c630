#:package StackExchange.Redis@4.0.39
#:property PublishAot=false
using System.Diagnostics;
using StackExchange.Redis;
using StackExchange.Redis.Availability;

if (args.Length == 0)
{
    Console.WriteLine("Give each copy's HOST:PORT, nearest first.");
    return 2;
}

// The healthy member with the highest weight gets every command.
var members = args.Select(CreateMember).ToArray();
if (members.Length > 1)
{
    // A repaired database needs time to catch up with the others.
    // In that minute it is not used, even if the others fail too.
    members[0].FailbackDelay = TimeSpan.FromMinutes(1);
}

// The group PINGs each member, and leaves one that does not reply.
var halfSecond = TimeSpan.FromMilliseconds(500);
var checks = new MultiGroupOptions.Builder
{
    HealthCheckInterval = halfSecond,
    HealthCheck = new HealthCheck.Builder { ProbeTimeout = halfSecond },
};
await using var group =
    await ConnectionMultiplexer.ConnectGroupAsync(members, checks);

// This repeats a GET or a SET, but not an INCR that may have run.
var db = group.GetDatabase().WithRetry(new RetryPolicy.Builder
{
    MaxAttempts = 3,
    FailoverDelay = TimeSpan.FromSeconds(1),
    JitterMax = TimeSpan.FromMilliseconds(100),
});

var replies = 0;
for (var request = 0; request < 10; request++)
{
    var clock = Stopwatch.StartNew();
    try
    {
        await db.Strings.GetAsync("hello");
        replies++;
        Console.WriteLine($"Reply in {clock.ElapsedMilliseconds} ms " +
            $"from {group.ActiveMember?.Name}");
    }
    catch (Exception e) when (e is RedisException or TimeoutException)
    {
        // A cache would ask its source here, and a store answer 503.
        Console.WriteLine($"No reply: {e.Message}");
    }
    await Task.Delay(halfSecond);
}
Console.WriteLine($"{replies} of 10 requests got a reply.");
return replies == 10 ? 0 : 1;

ConnectionGroupMember CreateMember(string address, int index)
{
    var options = ConfigurationOptions.Parse(address);
    // A call waits 5 s by default.
    options.SyncTimeout = options.AsyncTimeout = 400;
    // Each heartbeat checks for timeouts.
    options.HeartbeatInterval = TimeSpan.FromMilliseconds(100);
    // Give up a silent connect after 1 s.
    options.ConnectTimeout = 1000;
    // Try again soon, however long it takes.
    options.ReconnectRetryPolicy = new LinearRetry(500);
    // Wait for one attempt at the start.
    options.ConnectRetry = 1;
    // Start even while Redis is down.
    options.AbortOnConnectFail = false;
    return new(options) { Weight = args.Length - index };
}
