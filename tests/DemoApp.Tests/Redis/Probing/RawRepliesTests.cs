using System.Net;
using System.Net.Sockets;
using System.Text;
using DemoApp.Redis;
using DemoApp.Redis.Connections;
using DemoApp.Redis.Probing;
using DemoApp.Tests.Redis.Errors;
using StackExchange.Redis;
using Xunit;

namespace DemoApp.Tests.Redis.Probing;

public sealed class RawRepliesTests
{
    [Theory]
    [InlineData(null, "+PONG\r\n", "+PONG\r\n")]
    [InlineData("secret", "+OK\r\n+PONG\r\n", "+PONG\r\n")]
    [InlineData("secret", "-WRONGPASS no\r\n+PONG\r\n", "-WRONGPASS no\r\n")]
    [InlineData("secret", "+OK\r\n+PO", "+OK\r\n+PO")]
    public async Task Reply_ThatArrivesByteByByte_IsReadToItsEnd(string? password, string sent, string expected)
    {
        string[] command = ["PING"];
        await using var stream = new ByteByByteStream(Encoding.ASCII.GetBytes(sent));

        var reply = await RawCommands.SendAsync(stream, command, null, password, TestContext.Current.CancellationToken);

        Assert.Equal(expected, Encoding.ASCII.GetString(reply.Span));
    }

    [Theory]
    [InlineData("LOADING the data", false)]
    [InlineData("NOAUTH required", false)]
    [InlineData("ERR max number of clients reached", false)]
    [InlineData("NOPERM for this user", true)]
    [InlineData("ERR something else", true)]
    public async Task ErrorReplyToPing_IsAnOutage_OnlyIfTheShopWouldGetItToo(string error, bool isServing)
    {
        using var server = new MisbehavingServer(_ => $"-{error}\r\n");
        var access = new TestdbAccess($"127.0.0.1:{server.Port}", AccessFiles.None);

        var result = await RawPing.SendAsync(access, null, Until.Timeout, TimeProvider.System, TestContext.Current.CancellationToken);

        Assert.Equal(isServing, result.Status == TestdbStatus.Serving);
    }

    [Fact]
    public async Task Redirects_OfASilentServer_AreUnknown()
    {
        using var server = new TcpListener(IPAddress.Loopback, 0);
        server.Start();
        var settings = ConfigurationOptions.Parse($"{server.LocalEndpoint},password=secret");

        Assert.Null(await ShardProbe.RedirectsAsync(settings, TimeSpan.FromMilliseconds(10), TestContext.Current.CancellationToken));
    }

    /// <summary>Returns one byte for each read, and discards what is written.</summary>
    private sealed class ByteByByteStream(byte[] bytes) : MemoryStream(bytes)
    {
        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
            base.ReadAsync(buffer[..1], cancellationToken);

        public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default) =>
            ValueTask.CompletedTask;
    }
}
