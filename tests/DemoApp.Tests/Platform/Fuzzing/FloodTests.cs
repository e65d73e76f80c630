using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;
using DemoApp.Features.Live;
using DemoApp.Tests.Running;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Xunit;

namespace DemoApp.Tests.Platform.Fuzzing;

/// <summary>Many at once, slow ones and large ones; and meanwhile one honest attendee.</summary>
[Collection(typeof(Measured))]
[CiTier]
public sealed class FloodTests(RunningApplication program) : IClassFixture<RunningApplication>
{
    private const int Connections = 2_000;

    [Fact]
    public async Task Connections_ThatSayNothing_TakeLittleAndKeepNobodyOut()
    {
        var before = GC.GetTotalMemory(forceFullCollection: true);
        var sockets = await Task.WhenAll(Enumerable.Range(0, Connections).Select(_ => ConnectAsync()));
        await ServesAsync();
        var each = (GC.GetTotalMemory(forceFullCollection: true) - before) / Connections;
        Array.ForEach(sockets, socket => socket.Dispose());
        // Both ends are in this process.
        Assert.InRange(each, long.MinValue, 40_000);
        await ServesAsync();
    }

    [Fact]
    public async Task Headers_ThatComeByteByByte_AreWaitedForTenSeconds()
    {
        var limits = program.Services.GetRequiredService<IOptions<KestrelServerOptions>>().Value.Limits;
        Assert.Equal(TimeSpan.FromSeconds(10), limits.RequestHeadersTimeout);
        var started = Stopwatch.GetTimestamp();
        var slow = await Task.WhenAll(Enumerable.Range(0, 200).Select(_ => ConnectAsync()));
        await Task.WhenAll(slow.Select(socket => socket.SendAsync(Encoding.ASCII.GetBytes("GET / HTTP/1.1\r\nHost: localhost\r\nX-Slow: "))));
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        patience.CancelAfter(Until.Timeout);
        var closed = slow.Select(socket => UntilClosedAsync(socket, patience.Token)).ToArray();
        await Task.WhenAny(closed);
        // A busy machine can only make it later, so the lower bound is safe. Kestrel checks its timeouts once a second.
        Assert.True(Stopwatch.GetElapsedTime(started) >= limits.RequestHeadersTimeout - TimeSpan.FromSeconds(1));
        await Task.WhenAll(closed);
        await ServesAsync();
        Array.ForEach(slow, socket => socket.Dispose());
    }

    [Theory]
    [InlineData("/api/v1/operations", "application/json", 70_000)]
    [InlineData("/admin/sign-in", "application/x-www-form-urlencoded", 70_000)]
    [InlineData("/sites/demo-clustera/cart", "application/x-www-form-urlencoded", 70_000)]
    [InlineData("/api/v1/sites/demo-clustera/cart", "application/json", 50_000_000)]
    public async Task Body_LargerThanAnyNeeds_IsRefusedUnread(string path, string type, int size)
    {
        foreach (var chunked in new[] { false, true })
        {
            var head = $"POST {path} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nAuthorization: Bearer {RunningApplication.Passcode}\r\nContent-Type: {type}\r\n"
                + "Accept: application/json\r\n"
                + (chunked ? $"Transfer-Encoding: chunked\r\n\r\n{size:x}\r\n" : $"Content-Length: {size}\r\n\r\n");
            byte[] request = [.. Encoding.ASCII.GetBytes(head), .. Enumerable.Repeat((byte)'1', size), .. Encoding.ASCII.GetBytes("\r\n0\r\n\r\n")];
            var (status, text) = await RawHttp.AskAsync(program.Address, request, TestContext.Current.CancellationToken);
            // The operations have always answered 400 to a length that is announced as too large.
            Assert.Equal(path == "/api/v1/operations" && !chunked ? 400 : 413, status);
            Assert.Contains("The body is larger than 64 KiB.", text, StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData(66_000, 1, 431)]
    [InlineData(10, 200, 431)]
    [InlineData(9_000, 0, 414)]
    public async Task Head_LargerThanAnyNeeds_IsRefused(int length, int headers, int expected)
    {
        var filling = new string('a', length);
        var head = new StringBuilder(headers == 0 ? $"GET /?q={filling} HTTP/1.1\r\nHost: localhost\r\n" : "GET / HTTP/1.1\r\nHost: localhost\r\n");
        for (var n = 0; n < headers; n++)
        {
            head.Append(CultureInfo.InvariantCulture, $"X-{n}: {filling}\r\n");
        }
        Assert.Equal(expected, (await RawHttp.AskAsync(program.Address, Encoding.ASCII.GetBytes(head + "\r\n"), TestContext.Current.CancellationToken)).Status);
    }

    [Fact]
    public async Task Followers_WhoNeverRead_AreBoundedAndTheFeedGoesOn()
    {
        const int Followers = 500;
        var feed = program.Services.GetRequiredService<LiveFeeds>().Full;
        var before = GC.GetTotalMemory(forceFullCollection: true);
        var sockets = await Task.WhenAll(Enumerable.Range(0, Followers).Select(_ => ConnectAsync()));
        await Task.WhenAll(sockets.Select(socket => socket.SendAsync(Encoding.ASCII.GetBytes("GET /api/v1/live/stream HTTP/1.1\r\nHost: localhost\r\n\r\n"))));
        await Until.SeenAsync("all follow", () => Task.FromResult(feed.Subscribers), seen => seen >= Followers);
        var honest = feed.SubscribeAsync(null, TestContext.Current.CancellationToken).GetAsyncEnumerator(TestContext.Current.CancellationToken);
        // More for each of them than the feed keeps for one, and than fits between two sockets; as fast as who reads can read.
        for (var n = 0; n < 1_500; n++)
        {
            feed.Publish(sequence => new { Kind = "test", Sequence = sequence, Text = new string('x', 4_000) });
            Assert.True(await honest.MoveNextAsync());
        }
        await ServesAsync();
        Assert.InRange(GC.GetTotalMemory(forceFullCollection: true) - before, long.MinValue, 150_000_000);
        Array.ForEach(sockets, socket => socket.Dispose());
        await honest.DisposeAsync();
        await Until.SeenAsync("all are gone", () => Task.FromResult(feed.Subscribers), seen => seen == 0);
    }

    private async Task ServesAsync()
    {
        using var client = program.Client();
        client.Timeout = Until.Timeout;
        foreach (var path in new[] { "/", "/livez", "/api/v1/live", "/admin" })
        {
            await Until.SeenAsync($"{path} served", async () =>
            {
                using var answer = await client.GetAsync(new Uri(path, UriKind.Relative), TestContext.Current.CancellationToken);
                return (int)answer.StatusCode;
            }, status => status is >= 200 and < 400);
        }
    }

    private async Task<Socket> ConnectAsync()
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(program.Address.Host, program.Address.Port, TestContext.Current.CancellationToken);
        return socket;
    }

    /// <summary>Sends a byte now and then, as who wants to hold the connection does.</summary>
    private static async Task UntilClosedAsync(Socket socket, CancellationToken ct)
    {
        var closed = DrainAsync(socket, ct);
        while (!closed.IsCompleted)
        {
            try
            {
                await socket.SendAsync("a"u8.ToArray(), ct);
            }
            catch (SocketException)
            {
                break;
            }
            await Task.WhenAny(closed, Task.Delay(TimeSpan.FromSeconds(1), TimeProvider.System, ct));
        }
        await closed;
    }

    private static async Task DrainAsync(Socket socket, CancellationToken ct)
    {
        try
        {
            var buffer = new byte[1024];
            while (await socket.ReceiveAsync(buffer, ct) > 0)
            {
            }
        }
        catch (SocketException)
        {
            // Reset is closed too.
        }
    }
}
