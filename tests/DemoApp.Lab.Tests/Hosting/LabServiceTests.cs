using System.Net;
using System.Net.Sockets;
using DemoApp.Lab.Controllers.Pods.Nodes;
using DemoApp.Lab.Database.Tests;
using DemoApp.Lab.Hosting;
using DemoApp.Lab.Hosting.Data;
using k8s;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using StackExchange.Redis;
using Xunit;

namespace DemoApp.Lab.Tests.Hosting;

public sealed class LabServiceTests : IDisposable
{
    private readonly DirectoryInfo directory = Directory.CreateTempSubdirectory("demoapp-start-");
    private readonly LogLines log = new();
    private readonly TcpListener[] silentServers = [new(IPAddress.Loopback, 0), new(IPAddress.Loopback, 0)];

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        Array.ForEach(silentServers, server => server.Dispose());
        log.Dispose();
        directory.Delete(true);
    }

    [Fact]
    [CiTier]
    public async Task Host_Started_HasTestdbAndControllers()
    {
        var builder = Builder();
        var lab = builder.AddLab();
        using var host = builder.Build();

        await host.StartAsync(Ct);

        Assert.True(host.Services.GetRequiredService<LabClusters>().Ready.IsCompletedSuccessfully);
        await using var redis = await ConnectionMultiplexer.ConnectAsync($"{lab.Clusters[1].Testdb}");
        Assert.Equal(1, await redis.GetDatabase().StringIncrementAsync("visits"));
        using var client = new Kubernetes(KubernetesClientConfiguration.BuildConfigFromConfigFile(lab.Kubeconfig));
        using var podLog = new StreamReader(
            await client.CoreV1.ReadNamespacedPodLogAsync("demo-clustera-0", "redis", "redis-enterprise-node", cancellationToken: Ct));
        Assert.Contains("redis-enterprise-node started", await podLog.ReadToEndAsync(Ct), StringComparison.Ordinal);
        await host.StopAsync(Ct);
    }

    [Fact]
    [CiTier]
    public async Task Pod_ThatCannotWriteToItsFolder_SaysSo_AndIsReadyOnceItCan()
    {
        const string Pod = "demo-clustera-2";
        var builder = Builder(("Pace", "0.05"), ("DataDirectory", directory.FullName));
        var lab = builder.AddLab();
        using var host = builder.Build();
        await host.StartAsync(Ct);
        using var client = new Kubernetes(KubernetesClientConfiguration.BuildConfigFromConfigFile(lab.Kubeconfig));

        // Not even root can write a file where a folder is. A starting node may use that name for a moment.
        var obstacle = new DirectoryInfo(Path.Combine(directory.FullName, "clusters", "demo-clustera", "running.new"));
        await Until.SeenAsync("the obstacle", () => Record.Exception(obstacle.Create), error => error is null);
        var old = await client.CoreV1.DeleteNamespacedPodAsync(Pod, "redis", cancellationToken: Ct);
        await Until.SeenAsync(
            "the new pod's event", () => client.CoreV1.ListNamespacedEventAsync("redis", cancellationToken: Ct),
            events => events.Items.Any(seen => seen.InvolvedObject.Name == Pod && seen.InvolvedObject.Uid != old.Metadata.Uid
                && seen.Message.Contains("cannot write to its folder", StringComparison.Ordinal)));
        obstacle.Delete();

        await Until.SeenAsync(
            "a ready pod", () => client.CoreV1.ReadNamespacedPodAsync(Pod, "redis", cancellationToken: Ct),
            pod => pod.Status.ContainerStatuses.All(container => container.Ready));
        Assert.Empty(log.With("did not stop"));
        await host.StopAsync(Ct);
    }

    [Fact]
    [CiTier]
    public async Task Testdb_WhosePodStopsAfterItsFolderWasDeleted_MovesToAnotherPod()
    {
        var builder = Builder(("Pace", "0.05"), ("DataDirectory", directory.FullName));
        var lab = builder.AddLab();
        using var host = builder.Build();
        await host.StartAsync(Ct);
        using var client = new Kubernetes(KubernetesClientConfiguration.BuildConfigFromConfigFile(lab.Kubeconfig));
        var node = host.Services.GetRequiredService<LabClusters>().Nodes[0].Host;
        var serving = node.Endpoint!;

        // A rename removes the folder atomically. A recursive delete fails if a starting node writes a file meanwhile.
        Directory.Move(Path.Combine(directory.FullName, "clusters", "demo-clustera"), Path.Combine(directory.FullName, "deleted"));
        await client.CoreV1.DeleteNamespacedPodAsync(serving, "redis", cancellationToken: Ct);

        await Until.TrueAsync("testdb on another pod", () => node.Endpoint is { } pod && pod != serving && node.Report.Running);
        await host.StopAsync(Ct);
    }

    [Fact]
    [CiTier]
    public async Task Host_StoppedBetweenTwoServices_ReleasesThePortsAndTheDirectory()
    {
        var builder = Builder();
        var lab = builder.AddLab();
        builder.Services.AddHostedService<Interrupter>();
        using (var host = builder.Build())
        {
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => host.StartAsync(Ct));
        }

        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await Assert.ThrowsAsync<SocketException>(() => socket.ConnectAsync(lab.Clusters[0].Testdb, Ct).AsTask());
        LabDirectory.Open(new() { DataDirectory = Path.GetDirectoryName(lab.Kubeconfig)! }).Dispose();
    }

    [Fact]
    public async Task GivenServers_ThatNeverAnswer_DelayTheStartByTenSeconds()
    {
        var time = new TestClock();
        var builder = Builder(("Kubeconfig", SilentKubeconfig()));
        builder.Services.AddSingleton<TimeProvider>(time);
        builder.AddLab();
        using var host = builder.Build();

        var start = host.StartAsync(Ct);
        using var connection = await silentServers[0].AcceptSocketAsync(Ct);
        time.Advance(TimeSpan.FromSeconds(9));
        Assert.False(start.IsCompleted);
        time.Advance(TimeSpan.FromSeconds(1));
        await start;

        Assert.Single(log.With("the clusters are not ready after 10 s"));
        await host.StopAsync(Ct);
    }

    [Fact]
    public async Task Host_StoppedWhileItWaitsForGivenServers_EndsWithoutAnError()
    {
        var builder = Builder(("Kubeconfig", SilentKubeconfig()));
        builder.Services.AddSingleton<TimeProvider>(new TestClock());
        builder.AddLab();
        using var host = builder.Build();

        var run = host.RunAsync(Ct);
        using var connection = await silentServers[0].AcceptSocketAsync(Ct);
        host.Services.GetRequiredService<IHostApplicationLifetime>().StopApplication();
        await run;

        Assert.StartsWith("Lab: starting", Assert.Single(log.With("Lab:")), StringComparison.Ordinal);
    }

    [Fact]
    [CiTier]
    public async Task Host_ThatStopsWaitingForTheControllersStart_EndsWithoutAnError()
    {
        var builder = Builder();
        using var loggers = new HoldingLoggers(log, typeof(NodeHeartbeat).FullName!);
        builder.Services.AddSingleton<ILoggerFactory>(loggers);
        builder.AddLab();
        using var host = builder.Build();
        var start = host.StartAsync(Ct);
        await loggers.Reached.Task.WaitAsync(Until.Timeout, Ct);
        var lab = host.Services.GetServices<IHostedService>().OfType<LabService>().Single();

        host.Services.GetRequiredService<IHostApplicationLifetime>().StopApplication();
        await start;
        await host.StopAsync(new CancellationToken(canceled: true));
        loggers.Released.SetResult();

        await lab.ExecuteTask!.WaitAsync(Until.Timeout, Ct);
        Assert.Empty(log.With(nameof(ObjectDisposedException)));
    }

    [Fact]
    [CiTier]
    public async Task ControlPlanes_ThatThrowUnexpectedly_StopTheHostWithAReason()
    {
        var builder = Builder();
        builder.Services.AddSingleton<TimeProvider, ThrowingClock>();
        builder.AddLab();
        using var host = builder.Build();
        var failure = host.Services.GetRequiredService<LabFailure>();

        await host.RunAsync(Ct).WaitAsync(Until.Timeout, Ct);

        Assert.Equal("a defect", failure.Reason);
        Assert.NotEmpty(log.With($"Lab: a defect {typeof(InvalidOperationException)}"));
    }

    private HostApplicationBuilder Builder(params (string Key, string Value)[] settings)
    {
        var builder = Host.CreateEmptyApplicationBuilder(new() { ContentRootPath = directory.FullName });
        builder.Configuration.AddInMemoryCollection([new("Lab:KubernetesPort", "0"), new("Lab:TestdbPort", "0")]);
        builder.Configuration.AddInMemoryCollection(settings.ToDictionary(s => $"Lab:{s.Key}", s => (string?)s.Value));
        builder.Services.AddSingleton<ILoggerFactory>(log);
        return builder;
    }

    /// <summary>Writes a kubeconfig whose two servers accept connections and never answer.</summary>
    private string SilentKubeconfig()
    {
        Array.ForEach(silentServers, server => server.Start());
        var path = Path.Combine(directory.FullName, "given.kubeconfig");
        File.WriteAllText(path, $$$"""
            apiVersion: v1
            kind: Config
            clusters:
            - {name: a, cluster: {server: "http://{{{silentServers[0].LocalEndpoint}}}"}}
            - {name: b, cluster: {server: "http://{{{silentServers[1].LocalEndpoint}}}"}}
            contexts:
            - {name: a, context: {cluster: a, user: me}}
            - {name: b, context: {cluster: b, user: me}}
            users:
            - {name: me, user: {token: t}}
            """);
        return path;
    }

    /// <summary>Acts as Ctrl-C does when it arrives before the web server has bound its port.</summary>
    private sealed class Interrupter(IHostApplicationLifetime lifetime) : IHostedService
    {
        public Task StartAsync(CancellationToken cancellationToken)
        {
            lifetime.StopApplication();
            return Task.FromCanceled(cancellationToken);
        }

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }

    /// <summary>Holds the thread that creates the logger of one category, as a busy machine may hold it.</summary>
    private sealed class HoldingLoggers(ILogger log, string category) : ILoggerFactory
    {
        public TaskCompletionSource Reached { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource Released { get; } = new();

        public ILogger CreateLogger(string categoryName)
        {
            if (categoryName == category)
            {
                Reached.TrySetResult();
                Released.Task.Wait();
            }
            // A socket that is aborted while it receives logs an ObjectDisposedException, at a level that users do not see.
            return categoryName == "Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets" ? NullLogger.Instance : log;
        }

        public void AddProvider(ILoggerProvider provider)
        {
        }

        public void Dispose() => Released.TrySetResult();
    }

    private sealed class ThrowingClock : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => throw new InvalidOperationException("a defect");
    }
}
