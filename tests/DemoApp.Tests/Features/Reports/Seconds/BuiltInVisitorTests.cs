using System.Net;
using System.Net.Sockets;
using DemoApp.Features.Reports.Runs;
using DemoApp.Features.Reports.Seconds;
using DemoApp.Redis;
using DemoApp.Tests.Features.Shop;
using DemoApp.Tests.Redis.Errors;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Seconds;

public sealed class BuiltInVisitorTests
{
    [Fact]
    public async Task Visit_ThatTakesSeveralSeconds_IsNotReplaced_AndReportsItsWholeTime()
    {
        var ct = TestContext.Current.CancellationToken;
        var release = new TaskCompletionSource();
        using var server = new MisbehavingServer(_ => null);
        await using var shop = await ShopHost.ServingAsync(server.Port, ("Testdb:Deadline", "60s"), ("Testdb:ProbeLimit", "60s"));
        var clock = new FakeTimeProvider();
        var runs = new RunBook(new(shop.Sites, clock), new(new(new(), clock), clock));
        var visitor = new BuiltInVisitor(shop.Sites, shop.Monitor, runs, clock, NullLogger<BuiltInVisitor>.Instance);
        server.Reply = _ =>
        {
            release.Task.Wait(ct);
            return null;
        };

        for (var second = 0; second < 3; second++)
        {
            visitor.Next(site: 0, ct);
            clock.Advance(TimeSpan.FromSeconds(1));
        }
        release.SetResult();

        var visit = await Until.SeenAsync("a result", () => visitor.Next(site: 0, ct), seen => seen.Status is not null);
        Assert.Equal((200, 3000f), (visit.Status, visit.Ms));
    }

    [Fact]
    public async Task Errors_AfterASlowStart_AreNoOutage_UntilTheyHaveLasted30Seconds()
    {
        using var closed = new Socket(SocketType.Stream, ProtocolType.Tcp);
        closed.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        await using var shop = await ShopHost.StartAsync(((IPEndPoint)closed.LocalEndPoint!).Port);
        await shop.UntilAsync(TestdbStatus.Refused);
        var clock = new FakeTimeProvider();
        var runs = new RunBook(new(shop.Sites, clock), new(new(new(), clock), clock));
        var visitor = new BuiltInVisitor(shop.Sites, shop.Monitor, runs, clock, NullLogger<BuiltInVisitor>.Instance);
        clock.Advance(TimeSpan.FromSeconds(74));
        var firstVisit = clock.GetTimestamp();

        var status = await Until.SeenAsync("a recorded error", Visit, seen => seen is not null);

        Assert.Equal(500, status);
        Assert.InRange(clock.GetElapsedTime(firstVisit), TimeSpan.FromSeconds(30), TimeSpan.MaxValue);

        int? Visit()
        {
            clock.Advance(TimeSpan.FromSeconds(2));
            return visitor.Next(site: 0, TestContext.Current.CancellationToken).Status;
        }
    }
}
