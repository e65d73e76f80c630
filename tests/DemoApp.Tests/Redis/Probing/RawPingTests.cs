using System.Net;
using System.Net.Sockets;
using DemoApp.Redis;
using DemoApp.Redis.Connections;
using DemoApp.Redis.Probing;
using DemoApp.Tests.Redis.Errors;
using Xunit;

namespace DemoApp.Tests.Redis.Probing;

public sealed class RawPingTests
{
    [Fact]
    public async Task Server_InProtectedMode_IsNamedWithItsRemedy()
    {
        using var server = new MisbehavingServer(_ => $"-DENIED Redis is running in protected mode {new string('.', 1000)}\r\n");
        var access = new TestdbAccess($"127.0.0.1:{server.Port}", AccessFiles.None);

        var result = await RawPing.SendAsync(access, null, Until.Timeout, TimeProvider.System, TestContext.Current.CancellationToken);

        Assert.Equal((TestdbStatus.Refused, true), (result.Status, result.Talks));
        Assert.Contains("protected mode", result.Detail, StringComparison.Ordinal);
        Assert.Contains("requirepass", result.Remedy, StringComparison.Ordinal);
    }

    [Fact]
    public async Task HedgedPing_WhoseConnectionIsDead_IsAnsweredOnASecondOne()
    {
        var ct = TestContext.Current.CancellationToken;
        using var server = new TcpListener(IPAddress.Loopback, 0);
        server.Start();
        var options = new TestdbOptions { HedgeAfter = TimeSpan.FromMilliseconds(10), ProbeLimit = TimeSpan.FromSeconds(30) };

        var ping = RawPing.SendHedgedAsync(new($"{server.LocalEndpoint}", AccessFiles.None), null, options, TimeProvider.System, ct);
        using var dead = await server.AcceptSocketAsync(ct);
        using var alive = await server.AcceptSocketAsync(ct);
        await alive.SendAsync("+PONG\r\n"u8.ToArray(), ct);

        Assert.Equal(TestdbStatus.Serving, (await ping).Status);
    }

    [Theory]
    [InlineData("", "accepts connections but does not answer within 300 ms")]
    [InlineData(",ssl=true", "accepts connections but does not finish a TLS handshake within 300 ms")]
    public async Task Server_ThatStaysSilent_IsNamedWithTheStepThatTimedOut(string options, string detail)
    {
        var (ct, clock) = (TestContext.Current.CancellationToken, new TestClock());
        using var server = new TcpListener(IPAddress.Loopback, 0);
        server.Start();
        var limit = TimeSpan.FromMilliseconds(300);

        var ping = RawPing.SendAsync(new($"{server.LocalEndpoint}{options}", AccessFiles.None), null, limit, clock, ct);
        using var connection = await server.AcceptSocketAsync(ct);
        await connection.ReceiveAsync(new byte[1], ct);
        clock.Advance(limit);

        Assert.Equal((TestdbStatus.Silent, detail), ((await ping).Status, (await ping).Detail));
    }

    [Fact]
    public async Task Connection_ThatIsNotMadeInTime_IsSaid()
    {
        using var server = new TcpListener(IPAddress.Loopback, 0);
        server.Start();
        var access = new TestdbAccess($"{server.LocalEndpoint}", AccessFiles.None);

        var result = await RawPing.SendAsync(access, null, TimeSpan.Zero, TimeProvider.System, TestContext.Current.CancellationToken);

        Assert.Equal("no connection within 0 ms", result.Detail);
    }
}
