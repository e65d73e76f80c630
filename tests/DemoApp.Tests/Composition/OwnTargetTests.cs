using System.Collections.Concurrent;
using System.Net;
using System.Net.Http.Json;
using System.Net.Sockets;
using DemoApp.Commands;
using DemoApp.Features.Live;
using DemoApp.Features.Talk.Setup;
using DemoApp.Platform.Targets;
using DemoApp.Redis;
using DemoApp.Redis.Connections;
using DemoApp.Redis.Probing;
using DemoApp.Tests.Features.Operations;
using DemoApp.Tests.Running;
using Microsoft.Extensions.DependencyInjection;
using Polly.CircuitBreaker;
using StackExchange.Redis;
using Xunit;

namespace DemoApp.Tests.Composition;

/// <summary>What DemoApp promises to somebody who runs it on servers of their own.</summary>
[CiTier]
public sealed class OwnTargetTests(RunningApplication program) : IClassFixture<RunningApplication>
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Check_LeavesOnlyKeysThatExpire()
    {
        await program.Services.GetRequiredService<WriteCheck>().RunAsync(Ct);

        await using var redis = await ConnectionMultiplexer.ConnectAsync(program.Services.GetRequiredService<Target>().Clusters[0].Testdb!);
        var keys = redis.GetServers()[0].Keys(pattern: "shop:check:*").ToArray();
        Assert.True(keys.Length >= 3);
        Assert.All(keys, key => Assert.NotNull(redis.GetDatabase().KeyTimeToLive(key)));
    }

    [Fact]
    public void Check_OfAWriteThatArrivesNowhere_Fails() =>
        Assert.Equal(CheckStatus.Fail, SetupRules.Write(new("a", null, ["b"]), Worlds.Of(Worlds.Seen("a"), Worlds.Seen("b"))).Status);

    [Fact]
    public void Check_OfAContextWithAnotherNamespace_Warns()
    {
        Assert.Null(SetupRules.Namespace(new("0") { ContextNamespace = "redis" }));
        Assert.Equal(
            "DemoApp works in namespace redis of a, but its context has namespace team.",
            SetupRules.Namespace(new("0") { Name = "a", ContextNamespace = "team" })!.Summary);
    }

    [Fact]
    public async Task EmergencyStop_IsPublished()
    {
        ConcurrentQueue<Observation> observations = [];
        program.Services.GetRequiredService<ObservationStream>().Subscribe(observations.Enqueue);
        using var presenter = program.Client(presenter: true);

        using var response = await presenter.PostAsJsonAsync("/api/v1/operations/stop", new { reason = "smoke" }, Ct);

        Assert.Contains(observations, observation => observation is StopChanged { Stop.Reason: "smoke" });
    }

    [Fact]
    public void FailPage_NamesABrokenPortForward()
    {
        var health = Worlds.Health("a", TestdbStatus.Refused) with { TunnelError = "forbidden" };

        Assert.Contains("port-forward to a is broken", TestdbFailure.ToOutage(new BrokenCircuitException(), health, default)!.Explanation);
    }

    [Fact]
    public void BrokenClusters_NamesOnlyTheBrokenCluster_WithItsRepair()
    {
        var notice = BrokenClusters.DescribeAtExit(Worlds.Of(Worlds.Cluster("a"), Worlds.Cluster("b", "RecoveryReset", recovery: true)));

        Assert.Empty(BrokenClusters.DescribeAtExit(Worlds.Of(Worlds.Cluster("a"))));
        Assert.StartsWith("b is still in recovery", notice[1], StringComparison.Ordinal);
        Assert.Equal("  kubectl --context b -n redis exec b-0 -- rladmin recover all", notice[2]);
    }

    [Fact]
    public async Task Probe_OfAPod_SendsNoPassword()
    {
        using var pod = new TcpListener(IPAddress.Loopback, 0);
        pod.Start();
        var access = new TestdbAccess("redis://:secret@testdb", AccessFiles.None);

        var probe = RawPing.SendAsync(access, pod.LocalEndpoint, TimeSpan.FromSeconds(30), TimeProvider.System, Ct);
        using var caller = await pod.AcceptTcpClientAsync(Ct);
        await caller.GetStream().WriteAsync("-NOAUTH Authentication required.\r\n"u8.ToArray(), Ct);

        Assert.Equal("*1\r\n$4\r\nPING\r\n", await new StreamReader(caller.GetStream()).ReadToEndAsync(Ct));
        Assert.True((await probe).IsServing);
    }
}
