using System.Net.Sockets;
using DemoApp.Tester.Proxy;
using DemoApp.Tester.Servers;
using DemoApp.Tester.Wire;
using Xunit;

namespace DemoApp.Tester.Tests;

/// <summary>The proxy in front of a real redis-server.</summary>
[FullTier]
public sealed class FaultProxyTests : IAsyncLifetime
{
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("demoapp-proxy-");
    private readonly WireLog log = new(TimeProvider.System);
    private readonly int serverPort = FreePort.Next();
    private ServerProcess server = null!;
    private FaultProxy proxy = null!;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    private string[] Work => [.. log.Read(default).Where(one => one.Activity.Kind != ActivityKind.Housekeeping)
        .Select(one => $"{one.Activity} {one.ErrorCode ?? (one.EndedAt is null ? "open" : "ended")}").Distinct()];

    public async ValueTask InitializeAsync()
    {
        server = new(CondaTools.Find("redis-server"), serverPort, folder.FullName, TimeProvider.System);
        await server.StartAsync(Ct);
        var writes = await ServerProbe.InspectAsync(server, null, TimeProvider.System, Ct);
        proxy = new(0, FreePort.Next(), server, new(writes), _ => false, log, TimeProvider.System);
        await proxy.SetModeAsync(ProxyMode.Serving, Ct);
    }

    public async ValueTask DisposeAsync()
    {
        await (proxy?.DisposeAsync() ?? default);
        await (server?.DisposeAsync() ?? default);
        folder.Delete(true);
    }

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    public async Task Pipeline_InRandomPieces_IsLoggedWithEachOutcome(int protocol)
    {
        using var client = await Client.ConnectAsync(proxy.Port);

        var replies = await client.AskAsync(
            16, $"HELLO {protocol}", "RPUSH list message a b", "LRANGE list 0 -1", "MULTI", "INCR list", "BLPOP none 0", "EXEC",
            "CLIENT REPLY SKIP", "SET skipped 1", "SUBSCRIBE a b", "PSUBSCRIBE c*", "PING", "UNSUBSCRIBE", "PUNSUBSCRIBE x", "PING",
            "PING");

        Assert.Equal(16, replies.Length);
        Assert.Equal(
            ["RPUSH list ended", "LRANGE list ended", "INCR list WRONGTYPE", "BLPOP none ended", "SUBSCRIBE a ended", "SUBSCRIBE b ended",
                "PSUBSCRIBE c* open"],
            Work);
    }

    [Fact]
    public async Task ReadOnly_AnswersOldConnectionsAsARealReplicaDoes()
    {
        string[] commands = ["SET k 2", "GET k", "MULTI", "INCR k", "EXEC", "PUBLISH news x"];
        using Client old = await Client.ConnectAsync(proxy.Port), blocked = await Client.ConnectAsync(proxy.Port);
        await old.AskAsync(1, "SET k 1");
        await blocked.AskAsync(1, "PING", "BLPOP jobs 0");
        while (!Work.Contains("BLPOP jobs open"))
        {
            await Task.Delay(10, Ct);
        }

        await proxy.SetModeAsync(ProxyMode.ReadOnly, Ct);
        var emulated = await old.AskAsync(commands.Length, commands);

        using Client fresh = await Client.ConnectAsync(proxy.Port), real = await Client.ConnectAsync(serverPort);
        Assert.Equal(["OK"], await fresh.AskAsync(1, "SET k 1"));
        Assert.Equal([ServerStates.Unblocked], await blocked.AskAsync(2));
        await real.AskAsync(1, $"REPLICAOF 127.0.0.1 {FreePort.Next()}");
        Assert.Equal(await real.AskAsync(commands.Length, commands), emulated);
    }

    [Fact]
    public async Task Restart_KeepsTheData_AndLoadsFirst()
    {
        using (var before = await Client.ConnectAsync(proxy.Port))
        {
            await before.AskAsync(1, "SET k 1");
        }
        await server.RestartAsync(Ct);
        await proxy.SetModeAsync(ProxyMode.Loading, Ct);
        using var client = await Client.ConnectAsync(proxy.Port);

        var loading = await client.AskAsync(2, "GET k", "INFO persistence");
        await proxy.SetModeAsync(ProxyMode.Serving, Ct);

        Assert.Equal(ServerStates.Loading, loading[0]);
        Assert.Contains("\nloading:1", loading[1], StringComparison.Ordinal);
        Assert.Equal(["1"], await client.AskAsync(1, "GET k"));
    }

    [Fact]
    public async Task Scripts_AreGoneForClients_ButStayOnTheServer()
    {
        using Client client = await Client.ConnectAsync(proxy.Port), direct = await Client.ConnectAsync(serverPort);
        var digest = (await client.AskAsync(1, "SCRIPT LOAD return(7)"))[0];

        proxy.Scripts.Flush();

        Assert.StartsWith("NOSCRIPT", (await client.AskAsync(1, $"EVALSHA {digest} 0"))[0], StringComparison.Ordinal);
        Assert.Equal(["7"], await direct.AskAsync(1, $"EVALSHA {digest} 0"));
        Assert.Equal(["0", "7", "7"], await client.AskAsync(3, $"SCRIPT EXISTS {digest}", "EVAL return(7) 0", $"EVALSHA {digest} 0"));
    }

    private sealed class Client(TcpClient tcp) : IDisposable
    {
        private readonly IAsyncEnumerator<(RespValue Value, byte[] Frame)> replies =
            RespValue.ReadAllAsync(tcp.GetStream(), areRequests: false, Ct).GetAsyncEnumerator(Ct);

        public static async Task<Client> ConnectAsync(int port)
        {
            var tcp = new TcpClient { NoDelay = true };
            await tcp.ConnectAsync("127.0.0.1", port, Ct);
            return new(tcp);
        }

        /// <summary>
        /// Sends the commands in pieces of a seeded random size, and reads that many replies, or until the connection ends.
        /// </summary>
        public async Task<string[]> AskAsync(int count, params string[] commands)
        {
            var (bytes, random) =
                (commands.SelectMany(command => RespValue.EncodeCommand(command.Split(' '))).ToArray().AsMemory(), new Random(7));
            while (Math.Min(random.Next(1, 20), bytes.Length) is > 0 and var size)
            {
                await tcp.GetStream().WriteAsync(bytes[..size], Ct);
                await Task.Delay(1, Ct);
                bytes = bytes[size..];
            }
            List<string> found = [];
            while (found.Count < count && await replies.MoveNextAsync())
            {
                found.Add(replies.Current.Value.Text + string.Join(' ', replies.Current.Value.Items.Select(item => item.Text)));
            }
            return [.. found];
        }

        public void Dispose() => tcp.Dispose();
    }
}
