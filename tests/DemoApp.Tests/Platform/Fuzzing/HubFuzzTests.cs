using System.Net.WebSockets;
using System.Text;
using DemoApp.Features.Live;
using DemoApp.Tests.Running;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace DemoApp.Tests.Platform.Fuzzing;

/// <summary>The hub's protocol spoken wrongly, over WebSockets made by hand.</summary>
[CiTier]
public sealed class HubFuzzTests(RunningApplication program) : IClassFixture<RunningApplication>
{
    private const int Cases = 400;
    private const string End = "\u001e";
    private const string Handshake = "{\"protocol\":\"json\",\"version\":1}" + End;

    [Fact]
    public async Task Hub_WithHostileMessages_ClosesThatConnectionAndServesTheOthers()
    {
        await using var honest = await FollowAsync();
        await Parallel.ForAsync(0, Cases, new ParallelOptions { MaxDegreeOfParallelism = 16, CancellationToken = TestContext.Current.CancellationToken }, async (n, ct) =>
        {
            var values = new HostileValues(n);
            using var socket = await OpenAsync();
            try
            {
                if (n % 2 == 0)
                {
                    await SendAsync(socket, Handshake);
                }
                for (var m = 0; m < 4; m++)
                {
                    await socket.SendAsync(Message(values), values.Below(2) == 0 ? WebSocketMessageType.Text : WebSocketMessageType.Binary, values.Below(4) > 0, ct);
                }
            }
            catch (Exception e) when (e is WebSocketException or InvalidOperationException)
            {
                // It was closed already, which is what is wanted.
            }
        });
        Assert.True(await honest.GoesOnAsync());
        await NobodyFollowsButAsync(1);
        Assert.True(program.Errors.Count == 0, string.Join("\n", program.Errors.Take(3)));
    }

    [Fact]
    public async Task Hub_AskedForManyFeedsByOneConnection_GivesFour()
    {
        using var socket = await OpenAsync();
        await SendAsync(socket, Handshake);
        for (var n = 0; n < 50; n++)
        {
            await SendAsync(socket, $"{{\"type\":4,\"invocationId\":\"{n}\",\"target\":\"Feed\",\"arguments\":[null]}}{End}");
        }
        var ended = 0;
        await ReadAsync(socket, text => (ended += text.Split("\"type\":3").Length - 1) >= 46);
        await NobodyFollowsButAsync(4);
    }

    [Theory]
    [InlineData(4000, "\"snapshot\"")]
    [InlineData(4200, "\"type\":7")]
    public async Task Hub_SentAMessage_AnswersUpTo4KiB_AndClosesBeyond(int length, string expected)
    {
        using var socket = await OpenAsync();
        await SendAsync(socket, Handshake);

        await SendAsync(socket, """{"type":4,"invocationId":"1","target":"Feed","arguments":[null]}""".PadLeft(length) + End);

        await ReadAsync(socket, text => text.Contains(expected, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Hub_SentAHugeMessage_ClosesWithoutTakingItIn()
    {
        using var socket = await OpenAsync();
        await SendAsync(socket, Handshake);
        var (chunk, taken) = (new byte[64 * 1024], 0L);
        Array.Fill(chunk, (byte)'a');
        var ended = await Assert.ThrowsAnyAsync<Exception>(async () =>
        {
            for (var n = 0; n < 10_000; n++)
            {
                await socket.SendAsync(chunk, WebSocketMessageType.Text, false, TestContext.Current.CancellationToken)
                    .WaitAsync(Until.Timeout, TestContext.Current.CancellationToken);
                taken += chunk.Length;
            }
        });
        Assert.True(ended is WebSocketException or IOException or InvalidOperationException, ended.ToString());
        // What the kernel holds of a connection on both sides is among it.
        Assert.InRange(taken, 0, 32_000_000);
    }

    private static byte[] Message(HostileValues values) => values.Below(5) switch
    {
        0 => values.Bytes(),
        1 => Encoding.UTF8.GetBytes(values.Json() + End),
        2 => Encoding.UTF8.GetBytes($"{{\"type\":{values.Json(3)},\"target\":{values.Json(3)},\"arguments\":{values.Json(2)}}}{End}"),
        3 => Encoding.UTF8.GetBytes($"{{\"type\":{values.Below(9)},\"invocationId\":\"1\",\"target\":\"{(values.Below(2) == 0 ? "Feed" : "OnConnectedAsync")}\",\"arguments\":[{values.Json(2)}]}}{End}"),
        _ => Encoding.UTF8.GetBytes(string.Concat(Enumerable.Repeat(End, 1 + values.Below(2_000)))),
    };

    private async Task<ClientWebSocket> OpenAsync()
    {
        var socket = new ClientWebSocket();
        await socket.ConnectAsync(new UriBuilder(program.Address) { Scheme = "ws", Path = "/hubs/live" }.Uri, TestContext.Current.CancellationToken);
        return socket;
    }

    private static Task SendAsync(ClientWebSocket socket, string text) =>
        socket.SendAsync(Encoding.UTF8.GetBytes(text), WebSocketMessageType.Text, true, TestContext.Current.CancellationToken);

    private static async Task ReadAsync(ClientWebSocket socket, Func<string, bool> enough)
    {
        var (buffer, text, last) = (new byte[256 * 1024], new StringBuilder(), "no message");
        await Until.EndedAsync("the expected message", FindAsync(), () => last);

        async Task<string> FindAsync()
        {
            while (true)
            {
                var read = await socket.ReceiveAsync(buffer.AsMemory(), TestContext.Current.CancellationToken);
                text.Append(Encoding.UTF8.GetString(buffer, 0, read.Count));
                if (read.EndOfMessage)
                {
                    last = text.ToString();
                    if (enough(last))
                    {
                        return last;
                    }
                    text.Clear();
                }
            }
        }
    }

    private Task NobodyFollowsButAsync(int expected) => Until.SeenAsync(
        "followers", () => Task.FromResult(program.Services.GetRequiredService<LiveFeeds>().Full.Subscribers), seen => seen == expected);

    private async Task<Follower> FollowAsync()
    {
        var socket = await OpenAsync();
        await SendAsync(socket, Handshake);
        await SendAsync(socket, $"{{\"type\":4,\"invocationId\":\"1\",\"target\":\"Feed\",\"arguments\":[null]}}{End}");
        await ReadAsync(socket, text => text.Contains("snapshot", StringComparison.Ordinal));
        return new(socket);
    }

    private sealed class Follower(ClientWebSocket socket) : IAsyncDisposable
    {
        public async Task<bool> GoesOnAsync()
        {
            var beats = 0;
            await ReadAsync(socket, text => text.Contains("heartbeat", StringComparison.Ordinal) && ++beats == 2);
            return socket.State == WebSocketState.Open;
        }

        public ValueTask DisposeAsync()
        {
            socket.Dispose();
            return ValueTask.CompletedTask;
        }
    }
}
