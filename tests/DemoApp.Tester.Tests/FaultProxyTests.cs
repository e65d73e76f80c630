using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using System.Text.RegularExpressions;
using DemoApp.Tester.Proxy;
using DemoApp.Tester.Servers;
using DemoApp.Tester.Wire;
using Xunit;

namespace DemoApp.Tester.Tests;

/// <summary>The proxy in front of a real redis-server.</summary>
[CiTier]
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
        var flags = await ServerProbe.InspectAsync(server, null, TimeProvider.System, Ct);
        proxy = new(0, new(IPAddress.Loopback, FreePort.Next()), server, new(flags), _ => false, log, TimeProvider.System);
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
            ["RPUSH list ended", "LRANGE list ended", "INCR list WRONGTYPE", "BLPOP none ended", "SET skipped ended",
                "SUBSCRIBE a ended", "SUBSCRIBE b ended", "PSUBSCRIBE c* open"],
            Work);
    }

    [Fact]
    public async Task Proxy_OnLoopback_HasTheSameFaultsAtBothAddressesOfLocalhost()
    {
        Assert.SkipUnless(
            NetworkInterface.GetAllNetworkInterfaces().SelectMany(adapter => adapter.GetIPProperties().UnicastAddresses)
                .Any(own => own.Address.Equals(IPAddress.IPv6Loopback)),
            "This machine has no ::1.");
        using TcpClient served = new(AddressFamily.InterNetworkV6), refused = new(AddressFamily.InterNetworkV6);

        await served.ConnectAsync(IPAddress.IPv6Loopback, proxy.Port, Ct);
        await served.GetStream().WriteAsync("*1\r\n$4\r\nPING\r\n"u8.ToArray(), Ct);
        using var replies = new StreamReader(served.GetStream());
        Assert.Equal("+PONG", await replies.ReadLineAsync(Ct));

        await proxy.SetModeAsync(ProxyMode.Refusing, Ct);
        await Assert.ThrowsAsync<SocketException>(async () => await refused.ConnectAsync(IPAddress.IPv6Loopback, proxy.Port, Ct));
    }

    [Fact]
    public async Task ReadOnly_AnswersOldConnectionsAsARealReplicaDoes()
    {
        string[] commands = ["SET k 2", "GET k", "MULTI", "INCR k", "EXEC", "PUBLISH news x", "MULTI", "INFO", "ROLE", "DISCARD"];
        using Client old = await Client.ConnectAsync(proxy.Port), blocked = await Client.ConnectAsync(proxy.Port);
        await old.AskAsync(1, "SET k 1");
        await blocked.AskAsync(1, "PING", "BLPOP jobs 0");
        await Until.SeenAsync("the blocked command", () => Work, work => work.Contains("BLPOP jobs open"));

        await proxy.SetModeAsync(ProxyMode.ReadOnly, Ct);
        var emulated = await old.AskAsync(commands.Length, commands);

        using Client fresh = await Client.ConnectAsync(proxy.Port), real = await Client.ConnectAsync(serverPort);
        Assert.Equal(["OK"], await fresh.AskAsync(1, "SET k 1"));
        Assert.Equal([ServerStates.Unblocked], await blocked.AskAsync(2));
        await real.AskAsync(1, $"REPLICAOF 127.0.0.1 {FreePort.Next()}");
        Assert.Equal(await real.AskAsync(commands.Length, commands), emulated);
    }

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    public async Task Demotion_AnswersAsTwoRealServersDo(int protocol)
    {
        var replicaPort = FreePort.Next();
        var directory = Path.Combine(folder.FullName, "replica");
        await using var replica = new ServerProcess(CondaTools.Find("redis-server"), replicaPort, directory, TimeProvider.System)
        {
            Options = ["--replicaof", "127.0.0.1", $"{serverPort}"],
        };
        await replica.StartAsync(Ct);
        using Client realReplica = await Client.ConnectAsync(replicaPort), realPrimary = await Client.ConnectAsync(serverPort);
        var asReplica = await AskForRoleAsync(realReplica);

        await proxy.SetModeAsync(ProxyMode.Demoted, Ct);
        using var early = await Client.ConnectAsync(proxy.Port);
        Assert.Equal(asReplica, await AskForRoleAsync(early));

        await proxy.SetModeAsync(ProxyMode.ReadOnly, Ct);
        Assert.True(proxy.ReachesOnlyReplica);
        using var late = await Client.ConnectAsync(proxy.Port);
        Assert.Equal(asReplica, await AskForRoleAsync(early));
        Assert.Equal(await AskForRoleAsync(realPrimary), await AskForRoleAsync(late));
        Assert.False(proxy.ReachesOnlyReplica);

        async Task<string[]> AskForRoleAsync(Client client)
        {
            var replies = await client.AskAsync(4, $"HELLO {protocol}", "INFO replication", "ROLE", "SET k 1");
            return [.. replies.Select(reply => Regex.Match(reply, @"role[ :]\w+|^(master|slave|OK|READONLY)").Value)];
        }
    }

    [Theory]
    [InlineData(false, "1")]
    [InlineData(true, "")]
    public async Task Restart_KeepsOrLosesTheData_AndLoadsFirst(bool losesData, string value)
    {
        using (var before = await Client.ConnectAsync(proxy.Port))
        {
            await before.AskAsync(1, "SET k 1");
        }
        await server.RestartAsync(losesData, Ct);
        await proxy.SetModeAsync(ProxyMode.Loading, Ct);
        using var client = await Client.ConnectAsync(proxy.Port);

        var loading = await client.AskAsync(2, "GET k", "INFO persistence");
        await proxy.SetModeAsync(ProxyMode.Serving, Ct);

        Assert.Equal(ServerStates.Loading, loading[0]);
        Assert.Contains("\nloading:1", loading[1], StringComparison.Ordinal);
        Assert.Equal([value], await client.AskAsync(1, "GET k"));
    }

    [Theory]
    [InlineData(ProxyMode.ReadOnly, "REPLICAOF 127.0.0.1 {port}", "READONLY")]
    [InlineData(ProxyMode.OutOfMemory, "CONFIG SET maxmemory 1", "OOM")]
    internal async Task Fault_RefusesOnlyWhatARealServerRefuses(ProxyMode mode, string causeIt, string error)
    {
        const string mayWrite = "if(ARGV[1]=='w')then\nredis.call('SET','k',1)end\nreturn(1)";
        const string library = "#!lua\tname=lib\nredis.register_function('write',function()return(redis.call('SET','k',1))end)\n"
            + "redis.register_function{function_name='read',callback=function()return(1)end,flags={'no-writes'}}";
        string[] commands =
        [
            "SET k 2", "GET k", "DEL none", "LPOP none", "FUNCTION LIST LIBRARYNAME none", "FCALL read 0", "FCALL write 0",
            $"EVAL {mayWrite} 0 r", $"EVAL {mayWrite} 0 w", "EVAL return(redis.call('PUBLISH','news','x')) 0",
            "EVAL #!lua\nreturn(1) 0", "EVAL #!lua\tflags=no-writes\nreturn(1) 0", $"EVALSHA {new string('1', 40)} 0",
        ];
        using Client client = await Client.ConnectAsync(proxy.Port), real = await Client.ConnectAsync(serverPort);
        Assert.Equal(["lib"], await client.AskAsync(1, $"FUNCTION LOAD {library}"));

        await proxy.SetModeAsync(mode, Ct);
        var emulated = await client.AskAsync(commands.Length, commands);

        await real.AskAsync(1, causeIt.Replace("{port}", $"{FreePort.Next()}", StringComparison.Ordinal));
        var expected = await real.AskAsync(commands.Length, commands);
        Assert.StartsWith(error, expected[0], StringComparison.Ordinal);
        Assert.Equal(expected.Select(reply => reply.Split(' ')[0]), emulated.Select(reply => reply.Split(' ')[0]));
    }

    [Fact]
    public async Task Tokens_AreFoundInWrites_AndQueuesInScriptsThatPop()
    {
        using var client = await Client.ConnectAsync(proxy.Port);

        await client.AskAsync(
            3, $"GET {RequestToken.Create(1)}", $"RPUSH jobs {RequestToken.Create(2)} x{RequestToken.Create(3)}x",
            "EVAL return(redis.call('lpop',KEYS[2])) 2 lock:7 jobs");

        Assert.Equal(["", "2 3", ""], log.Read(default).Select(exchange => string.Join(' ', exchange.Tokens)));
        Assert.Equal(["", "", "lock:* jobs"], log.Read(default).Select(exchange => string.Join(' ', exchange.Queues)));
    }

    [Fact]
    public async Task Deletion_IsConfirmedByTheReplyOfAScriptThatOnlyDeletes_AndKeysOfOnePatternDiffer()
    {
        using var client = await Client.ConnectAsync(proxy.Port);

        await client.AskAsync(
            4, "SETNX lock:1 a", "DEL lock:2", "EVAL return(redis.call('del',KEYS[1])) 1 lock:1",
            "EVAL return(redis.call('incr',KEYS[1])+redis.call('del',KEYS[1])) 1 lock:1");

        var exchanges = log.Read(default);
        Assert.Equal([false, false, true, false], exchanges.Select(exchange => exchange.HasDeleted));
        Assert.Equal([true, false, true, true], exchanges.Select(exchange => exchange.KeyHash == exchanges[0].KeyHash));
    }

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    public async Task Tokens_ComeBack_OnlyToAWorkerOrASubscriber(int protocol)
    {
        using Client web = await Client.ConnectAsync(proxy.Port), worker = await Client.ConnectAsync(proxy.Port);
        await web.AskAsync(
            5, $"RPUSH jobs {RequestToken.Create(1)}", "LRANGE jobs 0 -1", $"XADD events * id {RequestToken.Create(2)}",
            $"SET job {RequestToken.Create(3)}", "PUBLISH news early");

        await worker.AskAsync(
            8, $"HELLO {protocol}", "LPOP jobs", "BLPOP jobs 0.01", "XREAD STREAMS events 0", "MULTI", "GET job", "EXEC", "SUBSCRIBE news");
        await web.AskAsync(1, $"PUBLISH news {RequestToken.Create(4)}");
        await worker.AskAsync(1);

        var exchanges = log.Read(default);
        Assert.Equal(
            ["LPOP 1", "XREAD 2", "GET 3", "message 4"],
            exchanges.SelectMany(exchange => exchange.Taken.Select(token => $"{exchange.Activity.Command} {token}")));
        Assert.Equal(["PUBLISH", "BLPOP"], exchanges.Where(exchange => exchange.IsEmpty).Select(exchange => exchange.Activity.Command));
    }

    [Fact]
    public async Task Writes_StoreAnId_OnlyIfTheServerSaysThatTheyNeedMemory_AndHasRunThem()
    {
        using var client = await Client.ConnectAsync(proxy.Port);
        var id = RequestToken.Create(1);

        await client.AskAsync(
            10, $"ZADD added 1 {id}", $"ZREM added {id}", $"EVAL redis.call('SADD',KEYS[1],ARGV[1]) 1 scripted {id}",
            $"EVAL redis.call('SREM',KEYS[1],ARGV[1]) 1 unscripted {id}", $"PUBLISH news {id}", $"LPUSHX missing {id}",
            "MULTI", $"SET first {id} NX", $"SET first {id} NX", "EXEC");

        var writes = log.Read(default).SelectMany(exchange => exchange.KeyWrites);
        Assert.Equal(["added", "scripted", "first"], writes.Where(write => write.Stored.Contains(1)).Select(write => write.Pattern));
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
                (commands.SelectMany(command => RespValue.EncodeCommand(Split(command))).ToArray().AsMemory(), new Random(7));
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

        /// <summary>A tab stands for a space within a word.</summary>
        private static string[] Split(string command) => [.. command.Split(' ').Select(word => word.Replace('\t', ' '))];
    }
}
