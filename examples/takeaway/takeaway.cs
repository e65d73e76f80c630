#:package StackExchange.Redis@4.0.39
#:package Polly.Core@8.9.1
#:property PublishAot=false
using System.Diagnostics;
using Polly;
using StackExchange.Redis;

if (args.Length is < 1 or > 4)
{
    Console.WriteLine("Give one to four addresses, as HOST:PORT.");
    return 2;
}

// Four connections take the addresses in turn: one for the first
// attempt, and one for each of the three hedged attempts.
// "configChannel=" turns off a second socket, for pub/sub, which a
// Service might send to another database than the first.
var options = "abortConnect=false,configChannel=," +
    "connectTimeout=2000,connectRetry=1";
var connections = Enumerable.Range(0, 4)
    .Select(index => $"{args[index % args.Length]},{options}")
    .Select(text => ConnectionMultiplexer.ConnectAsync(text))
    .ToArray();
await Task.WhenAny(connections);

// After an error or 200 ms of silence, Polly starts another attempt.
var delay = TimeSpan.FromMilliseconds(200);
var pipeline = new ResiliencePipelineBuilder<RedisValue>()
    .AddTimeout(TimeSpan.FromSeconds(1))
    .AddHedging(new() { Delay = delay, MaxHedgedAttempts = 3 })
    .Build();

var replies = 0;
for (var request = 0; request < 10; request++)
{
    var clock = Stopwatch.StartNew();
    var next = 0;
    try
    {
        await pipeline.ExecuteAsync(async token =>
        {
            // Each attempt takes the next connection. A connect
            // takes no token, so WaitAsync ends the wait for it.
            var redis = await connections[next++].WaitAsync(token);
            return await redis.GetDatabase().Strings
                .GetAsync("hello", cancellationToken: token);
        });
        replies++;
        Console.WriteLine($"Reply in {clock.ElapsedMilliseconds} ms");
    }
    catch (Exception error)
    {
        Console.WriteLine($"No reply: {error.Message}");
    }
}
Console.WriteLine($"{replies} of 10 requests got a reply.");
return replies == 10 ? 0 : 1;
