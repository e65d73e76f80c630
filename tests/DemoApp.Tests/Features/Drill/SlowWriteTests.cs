using DemoApp.Features.Drill;
using DemoApp.Features.Operations.Model;
using DemoApp.Redis;
using DemoApp.Tests.Features.Shop;
using DemoApp.Tests.Running;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using StackExchange.Redis;
using Xunit;

namespace DemoApp.Tests.Features.Drill;

/// <summary>
/// A drill tells a write that times out from one that is rejected. The lab's testdb has no CLIENT PAUSE, so these tests send a running
/// drill's writes to redis-server.
/// </summary>
[CiTier]
public sealed class SlowWriteTests : IAsyncLifetime
{
    private const int MemoryIncident = 6;

    private readonly DefectiveApplication program = new();

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    private DrillRecord Drill => program.Get<DrillStore>().Last!;

    public async ValueTask InitializeAsync()
    {
        await program.InitializeAsync();
        await program.HealthyAsync();
        await program.StartAsync(new { kind = "drill", incident = MemoryIncident });
        await Until.SeenAsync("a running drill", () => program.ReadAsync("/api/v1/drill"), view => $"{view["status"]}" == "running");
    }

    public ValueTask DisposeAsync() => program.DisposeAsync();

    [Fact]
    public async Task Filler_ThatTimesOut_IsWrittenAgain()
    {
        using var redis = new RedisServer();
        await using var admin = await redis.ConnectAsync();
        await using var shop = await StartShopAsync(redis);
        await PauseWritesAsync(admin);

        var filling = Create<DrillRunner>(CreateSteps(shop)).FillAsync(100, Ct);
        HashSet<long> writers = [];
        await Until.TrueAsync("a second attempt", async () =>
        {
            var clients = await admin.GetServers()[0].ClientListAsync();
            writers.UnionWith(clients.Where(client => client.LastCommand == "set").Select(client => client.Id));
            return writers.Count > 1 || filling.IsCompleted;
        });
        await admin.GetDatabase().ExecuteAsync("CLIENT", "UNPAUSE");
        await filling.WaitAsync(Until.Timeout, Ct);

        Assert.Equal(100, await admin.GetDatabase().StringLengthAsync(Drill.Setup.Name));
    }

    [Fact]
    public async Task Verdict_WaitsWhileAWriteTimesOut_AndNamesOneThatIsRejected()
    {
        using var redis = new RedisServer();
        await using var admin = await redis.ConnectAsync();
        await using var shop = await StartShopAsync(redis);
        await using var check = CreateSteps(shop).CreateCheck(Drill);
        var seen = await Until.SeenAsync("both clusters", () => check.RunAsync(Ct), observation => observation.Objects.Count == 2);

        await PauseWritesAsync(admin);
        Assert.Equal(DrillStatus.Running, await SolveAsync());

        await admin.GetServers()[0].ConfigSetAsync("maxmemory", "1");
        await admin.GetDatabase().ExecuteAsync("CLIENT", "UNPAUSE");
        await Until.SeenAsync("the verdict", SolveAsync, status => status == DrillStatus.Solved);
        Assert.Contains("The database in demo-clustera still rejects writes.", Drill.Remaining);

        async Task<DrillStatus> SolveAsync()
        {
            await program.Get<DrillJudge>().SolveAsync(Drill, seen.At, check, seen, Ct);
            return Drill.Status;
        }
    }

    [Fact]
    public async Task Filler_ThatIsRejected_FailsUnlessTheDatabaseIsAlreadyFull()
    {
        using var redis = new RedisServer();
        await using var admin = await redis.ConnectAsync();
        await using var shop = await StartShopAsync(redis);
        await admin.GetServers()[0].ConfigSetAsync("maxmemory", "1");
        var states = program.Get<ObservedStates>();
        await Until.TrueAsync("the full database", () => states.Current.IsOutOfMemory(Drill.Setup.Cluster));
        var inOtherCluster = new DrillStore(folder: null, NullLogger.Instance);
        inOtherCluster.Begin(Drill with { Setup = Drill.Setup with { Cluster = Drill.Setup.Other } });

        var whereFull = await Record.ExceptionAsync(() => Create<DrillRunner>(CreateSteps(shop)).FillAsync(100, Ct));
        var elsewhere = await Record.ExceptionAsync(() => Create<DrillRunner>(inOtherCluster, CreateSteps(shop)).FillAsync(100, Ct));

        Assert.Null(whereFull);
        Assert.StartsWith($"the database in {Drill.Setup.Other} rejected a write: OOM", elsewhere?.Message, StringComparison.Ordinal);
    }

    private static Task<ShopHost> StartShopAsync(RedisServer redis) =>
        ShopHost.StartAsync(redis.Port, ("Clusters:0:Name", "demo-clustera"), ("Clusters:1:Name", "demo-clusterb"));

    private static Task<RedisResult> PauseWritesAsync(ConnectionMultiplexer admin) =>
        admin.GetDatabase().ExecuteAsync("CLIENT", "PAUSE", (long)Until.Timeout.TotalMilliseconds, "WRITE");

    /// <summary>The steps get the users' default timeouts.</summary>
    private DrillSteps CreateSteps(ShopHost shop) => Create<DrillSteps>(shop.Sites, new TestdbOptions());

    private T Create<T>(params object[] arguments) => ActivatorUtilities.CreateInstance<T>(program.Get<IServiceProvider>(), arguments);
}
