using DemoApp.Features.Applications;
using DemoApp.Redis;
using DemoApp.Tests.Features.Shop;
using DemoApp.Tests.Redis.Errors;
using Microsoft.Extensions.Logging.Abstractions;
using StackExchange.Redis;
using Xunit;

namespace DemoApp.Tests.Features.Applications;

/// <summary>A real redis-server, which knows nothing of DemoApp.</summary>
[CiTier]
public sealed class ApplicationRegistryTests
{
    private static readonly TestdbRoute Route = new("site-a", TestdbRoute.Own, "a:6379");

    [Fact]
    public async Task Redis_ThatRestarts_TellsWhoIsBack_AndNothingOfWhatTheyGot()
    {
        using var redis = new RedisServer();
        var options = new TestdbOptions { Sites = [new("site-a", "a:6379", null, null)] };
        var monitor = new TestdbMonitor(options, TimeProvider.System, NullLogger<TestdbMonitor>.Instance);
        var book = new ApplicationRegistry(monitor, options, TimeProvider.System);
        await using var cart = await ConnectAsync(redis, "cart");
        monitor.Observe(Route, new(TestdbStatus.Serving, TimeSpan.Zero, null));
        await LookAsync(book, redis);
        Assert.Equal(("cart", 2, null), (book.Current.Single().Name, book.Current.Single().Connections, book.Current.Single().Outage));

        redis.Stop();
        monitor.Observe(Route, new(TestdbStatus.Refused, null, "connection refused"));
        book.Lost("site-a");
        Assert.Equal((0, null), (book.Current.Single().Connections, book.Current.Single().Outage!.Site.EndedAt));
        redis.Start();
        await cart.GetDatabase().PingAsync();
        monitor.Observe(Route, new(TestdbStatus.Serving, TimeSpan.Zero, null));
        await LookAsync(book, redis);

        var outage = book.Current.Single().Outage!;
        Assert.NotNull(outage.BackAfter);
        Assert.Equal((null, null, null), (outage.Unanswered, outage.LongestWait, outage.Errors));
    }

    [Theory]
    [InlineData("", "answering_ms:1", 0)]
    [InlineData("name=cart age=60", "answering_ms:1\r\npending:1", 0)]
    [InlineData("name=cart age=60", "answering_ms:1\r\npending:0", 1)]
    public async Task Poll_WhoseFactsAreMissingOrIncomplete_ChangesNothing(string clients, string info, int applications)
    {
        using var server = new MisbehavingServer(_ => null);
        await using var connection = await ConnectionMultiplexer.ConnectAsync($"127.0.0.1:{server.Port},allowAdmin=true,protocol=resp2");
        server.Reply = command => command switch
        {
            "CLIENT" => $"${clients.Length}\r\n{clients}\r\n",
            "INFO" => $"${info.Length}\r\n{info}\r\n",
            _ => null,
        };
        var options = new TestdbOptions { Sites = [new("site-a", "a:6379", null, null)] };
        var monitor = new TestdbMonitor(options, TimeProvider.System, NullLogger<TestdbMonitor>.Instance);
        var registry = new ApplicationRegistry(monitor, options, TimeProvider.System);

        await registry.LookAsync("site-a", connection.GetDatabase());

        Assert.Equal(applications, registry.Current.Count());
    }

    private static async Task LookAsync(ApplicationRegistry book, RedisServer redis)
    {
        await using var watch = await ConnectAsync(redis, "demoapp-replication");
        await book.LookAsync("site-a", watch.GetDatabase());
    }

    /// <summary>With a connection for commands and one for subscriptions; what is asked while there is none waits for it.</summary>
    private static Task<ConnectionMultiplexer> ConnectAsync(RedisServer redis, string name) => ConnectionMultiplexer.ConnectAsync(new ConfigurationOptions
    {
        EndPoints = { { "127.0.0.1", redis.Port } },
        ClientName = name,
        AllowAdmin = true,
        AbortOnConnectFail = false,
        ReconnectRetryPolicy = new LinearRetry(100),
        AsyncTimeout = 15_000,
    });
}
