using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using DemoApp.Tester.Proxy;
using DemoApp.Tester.Servers;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Sentinel;

/// <summary>
/// A real master, its replica and three Sentinels. Each has a proxy in front and announces that address, so that neither the
/// application nor the other four can bypass a fault. The test itself talks to them directly.
/// </summary>
/// <param name="ports">Ten free ports. The first becomes the address of the first Sentinel.</param>
internal sealed class SentinelGroup(
    string program, IReadOnlyList<int> ports, string directory, Func<Socket, bool> tryDropPackets, WireLog log, TimeProvider time)
    : IAsyncDisposable
{
    private const int SentinelCount = 3, Quorum = 2;

    /// <summary>It outlasts the 30 s for which a Sentinel stays passive after its process was held up.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(45);

    /// <summary>With 1 s, a busy machine would cause failovers of its own.</summary>
    private static readonly TimeSpan DownAfter = TimeSpan.FromSeconds(2);

    private readonly List<Member> sentinels = [], nodes = [];
    private readonly ConcurrentQueue<TimeSpan> switches = new();
    private readonly CancellationTokenSource stop = new();
    private Task listening = Task.CompletedTask;
    private int masterIndex;

    public required string MasterName { get; init; }

    public IRedisServer Server => nodes[masterIndex].Server;

    /// <summary>The replica as of the last <see cref="HealAsync"/>, which a failover has since promoted.</summary>
    public IRedisServer Replica => nodes[1 - masterIndex].Server;

    public IReadOnlyList<FaultProxy> Sentinels => [.. sentinels.Select(sentinel => sentinel.Proxy)];

    /// <summary>The master as of the last <see cref="HealAsync"/>, so that it stays the same throughout a scenario.</summary>
    public FaultProxy Master => nodes[masterIndex].Proxy;

    /// <exception cref="AppTestException">A process cannot be started, or they do not find each other.</exception>
    public async Task StartAsync(CancellationToken ct)
    {
        var master = CreateNode(0, []);
        var scripts = await StartFirstAsync(master, ct);
        nodes.Add(Front(master, SentinelCount, 0, scripts));
        nodes.Add(Front(CreateNode(1, ["--replicaof", "127.0.0.1", $"{Master.Port}"]), SentinelCount + 1, 1, scripts));
        sentinels.AddRange(Enumerable.Range(0, SentinelCount).Select(i => Front(CreateSentinel(i), i, Exchange.SentinelNode, scripts)));
        await Task.WhenAll(nodes.Concat(sentinels).Select(member => member.Proxy.SetModeAsync(ProxyMode.Serving, ct)));

        // A Sentinel asks the master for its replicas at once, and then only every ten seconds.
        await nodes[1].Server.StartAsync(ct);
        await WaitAsync(() => IsReplicatingAsync(nodes[1], ct), ct);
        await Task.WhenAll(sentinels.Select(sentinel => sentinel.Server.StartAsync(ct)));
        listening = ListenAsync(await sentinels[^1].Server.ConnectAsync(0, ct));
        if (!await HealAsync(ct))
        {
            throw new AppTestException($"The Sentinels did not find each other and the replica within {Wording.Format(Timeout)}.");
        }
    }

    /// <summary>Ends all faults, makes a former master the replica, and waits until another failover is possible.</summary>
    /// <returns>Whether that came about in time.</returns>
    public Task<bool> HealAsync(CancellationToken ct) => WaitAsync(() => TryHealAsync(ct), ct);

    public int CountSwitches(TimeSpan since) => switches.Count(at => at >= since);

    /// <param name="isPlanned">Whether to ask for it, and to wait until the old master has become a replica.</param>
    /// <returns>Null if the Sentinels name no new master in time.</returns>
    public async Task<Failover?> WaitForFailoverAsync(TimeSpan causedAt, bool isPlanned, CancellationToken ct)
    {
        // A Sentinel refuses this while it has no recent news of the replica.
        if (isPlanned && !await WaitAsync(RequestAsync, ct))
        {
            return null;
        }
        if (!await WaitAsync(() => Task.FromResult(CountSwitches(causedAt) > 0), ct))
        {
            return null;
        }
        var failover = new Failover(masterIndex, causedAt, switches.First(at => at >= causedAt), Master.ReplicaLeftAt ?? causedAt);
        var isDemoted = isPlanned && await WaitAsync(async () => !await IsMasterAsync(nodes[masterIndex], ct), ct);
        return isDemoted ? failover with { DemotedAt = log.Now } : failover;

        async Task<bool> RequestAsync() => (await AskAsync(sentinels[^1], $"SENTINEL FAILOVER {MasterName}", ct)).Error is null;
    }

    public async ValueTask DisposeAsync()
    {
        await stop.CancelAsync();
        await listening.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await Task.WhenAll(sentinels.Concat(nodes).Select(async member =>
        {
            await member.Server.DisposeAsync();
            await member.Proxy.DisposeAsync();
        }));
        stop.Dispose();
    }

    private async Task<ScriptCache> StartFirstAsync(ServerProcess master, CancellationToken ct)
    {
        try
        {
            await master.StartAsync(ct);
            var flags = await ServerProbe.InspectAsync(master, null, time, ct);
            await WarmUp.RunAsync(master, flags, ports[SentinelCount], time, ct);
            return new(flags);
        }
        catch
        {
            await master.DisposeAsync();
            throw;
        }
    }

    private ServerProcess CreateNode(int index, string[] options) =>
        new(program, ports[^(index + 1)], Path.Combine(directory, $"node-{index}"), time)
        {
            Options =
            [
                "--appendonly", "no", "--repl-diskless-sync-delay", "0", "--replica-announce-port", $"{ports[SentinelCount + index]}",
                .. options,
            ],
        };

    private ServerProcess CreateSentinel(int index) => new(program, ports[^(index + 3)], Path.Combine(directory, $"sentinel-{index}"), time)
    {
        Options = ["--appendonly", "no", "--sentinel"],
        Configuration =
        [
            $"sentinel announce-port {ports[index]}",
            $"sentinel monitor {MasterName} 127.0.0.1 {Master.Port} {Quorum}",
            $"sentinel down-after-milliseconds {MasterName} {DownAfter.TotalMilliseconds}",
            // After a split vote, the next election begins twice this time later.
            $"sentinel failover-timeout {MasterName} 3000",
        ],
    };

    private Member Front(ServerProcess server, int slot, int node, ScriptCache scripts) =>
        new(server, new(0, new(IPAddress.Loopback, ports[slot]), server, scripts, tryDropPackets, log, time) { Node = node });

    private async Task<bool> TryHealAsync(CancellationToken ct)
    {
        var views = await Task.WhenAll(sentinels.Select(sentinel => AskAsync(sentinel, $"SENTINEL MASTER {MasterName}", ct)));
        masterIndex = views[^1].GetField("port") == $"{nodes[0].Proxy.Port}" ? 0 : 1;
        var (master, replica) = (nodes[masterIndex], nodes[1 - masterIndex]);
        await Task.WhenAll(sentinels.Append(master).Select(member => OpenAsync(member, ct)));
        if (!Array.TrueForAll(views, view => view.GetField("port") == $"{Master.Port}" && view.GetField("flags") is "master"))
        {
            return false;
        }

        // The Sentinels would do this too, but only ten seconds after the old master is back, and until then it would take writes.
        if (await IsMasterAsync(replica, ct))
        {
            await AskAsync(replica, $"REPLICAOF 127.0.0.1 {Master.Port}", ct);
        }
        if (!await IsReplicatingAsync(replica, ct))
        {
            return false;
        }
        await OpenAsync(replica, ct);
        return Array.TrueForAll(await Task.WhenAll(sentinels.Select(sentinel => SeesAllAsync(sentinel, ct))), seesAll => seesAll);
    }

    private static Task OpenAsync(Member member, CancellationToken ct) =>
        member.Proxy.Mode == ProxyMode.Serving ? Task.CompletedTask : member.Proxy.SetModeAsync(ProxyMode.Serving, ct);

    /// <summary>A member's flags are only its kind while it is connected and answers.</summary>
    private async Task<bool> SeesAllAsync(Member sentinel, CancellationToken ct)
    {
        var others = await AskAsync(sentinel, $"SENTINEL SENTINELS {MasterName}", ct);
        var replicas = await AskAsync(sentinel, $"SENTINEL REPLICAS {MasterName}", ct);
        return others.Items.Count(other => other.GetField("flags") is "sentinel") == SentinelCount - 1
            && replicas.Items.Any(replica => replica.GetField("flags") is "slave" && replica.GetField("master-link-status") is "ok");
    }

    private async Task<bool> IsMasterAsync(Member node, CancellationToken ct) =>
        (await AskAsync(node, "ROLE", ct)).Items is [{ Text: "master" }, ..];

    private async Task<bool> IsReplicatingAsync(Member node, CancellationToken ct) =>
        (await AskAsync(node, "ROLE", ct)).Items is [{ Text: "slave" }, _, _, { Text: "connected" }, ..];

    /// <summary>A change of its role makes a server close all connections, also the one of this question.</summary>
    private async Task<RespValue> AskAsync(Member member, string command, CancellationToken ct)
    {
        byte[][] request = [RespValue.EncodeCommand(command.Split(' '))];
        try
        {
            return (await ServerProbe.AskAsync(member.Server, request, time, ct))[0];
        }
        catch (AppTestException)
        {
            return (await ServerProbe.AskAsync(member.Server, request, time, ct))[0];
        }
    }

    private async Task ListenAsync(Stream sentinel)
    {
        await using (sentinel)
        {
            await sentinel.WriteAsync(RespValue.EncodeCommand("SUBSCRIBE", "+switch-master"), stop.Token);
            // The first reply confirms the subscription.
            await foreach (var _ in RespValue.ReadAllAsync(sentinel, areRequests: false, stop.Token).Skip(1))
            {
                switches.Enqueue(log.Now);
            }
        }
    }

    private async Task<bool> WaitAsync(Func<Task<bool>> condition, CancellationToken ct)
    {
        for (var deadline = log.Now + Timeout; log.Now < deadline; await Task.Delay(TestLab.PollInterval, time, ct))
        {
            if (await condition())
            {
                return true;
            }
        }
        return false;
    }

    private sealed record Member(ServerProcess Server, FaultProxy Proxy);
}
