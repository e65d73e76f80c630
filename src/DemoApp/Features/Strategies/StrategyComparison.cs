using System.Collections.Concurrent;
using System.Collections.Immutable;
using DemoApp.Redis;

namespace DemoApp.Features.Strategies;

/// <summary>
/// One comparison under way: every strategy is asked at the same pace, whether the last answer has come or not. The pace slows down with the
/// minutes, since an outage may last as long as the talk.
/// </summary>
internal sealed class StrategyComparison : IAsyncDisposable
{
    private static readonly TimeSpan Every = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan Slowest = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan QuickAtFirst = TimeSpan.FromMinutes(2);
    private const int MostOnTheWay = 100;
    private const int LongestError = 160;

    private readonly CancellationTokenSource stop = new();
    private readonly TimeProvider time;
    private readonly long began;
    private readonly ImmutableArray<(Strategy Strategy, StrategyRecord Record)> lanes;
    private readonly Task running;
    private readonly Func<bool> isDown;
    private readonly bool canFailOver;

    /// <summary>The requests that began while the database was down, by strategy.</summary>
    private readonly ConcurrentDictionary<string, StrategyRecord> duringOutage = new();

    /// <param name="isDown">Returns whether the site's own database is down.</param>
    public StrategyComparison(SiteConfig site, TestdbOptions options, Func<bool> isDown, TimeProvider time, ILoggerFactory loggers)
    {
        (this.isDown, this.time, canFailOver) = (isDown, time, options.Sites.Length > 1);
        (Site, StartedAt, began) = (site.Name, time.GetUtcNow(), time.GetTimestamp());
        // A monitor of their own each: what they see is not what the page's probers see.
        RouteStrategy Route(string service, string what) =>
            new(service, what, site, options, new TestdbMonitor(options, time, loggers.CreateLogger<TestdbMonitor>()), time, loggers);
        lanes =
        [
            .. new (string Service, string What)[]
            {
                (TestdbRoute.Own, "the cluster's own service: no failover"),
                (TestdbRoute.Federated, "Kubernetes fails over, once the database is federated"),
                (TestdbRoute.Group, "the client knows every cluster's database and fails over itself"),
            }.Where(route => !site.TargetsOf(route.Service, options.Sites).IsEmpty).Select(
                route => ((Strategy)Route(route.Service, route.What), new StrategyRecord())),
            (new DefaultsStrategy(site.Access), new StrategyRecord()),
        ];
        running = Task.WhenAll(lanes.Select(lane => RunAsync(lane.Strategy, lane.Record)));
    }

    public string Site { get; }

    public DateTimeOffset StartedAt { get; }

    public ImmutableArray<StrategyView> Views => [.. lanes.Select(lane => lane.Record.View(lane.Strategy.Name, lane.Strategy.What))];

    /// <summary>When a request first began while the database was down.</summary>
    public DateTimeOffset? OutageSince { get; private set; }

    /// <summary>Null until both the shop and the default client have ended such a request.</summary>
    public OutageWaits? Waits => (OutageSince, WaitOf(DefaultsStrategy.Id), WaitOf(TestdbRoute.Own)) is ({ } since, { } defaults, { } shop)
        ? new(Site, since, defaults, shop, FailoverWait)
        : null;

    private OutageWait? FailoverWait => canFailOver ? WaitOf(TestdbRoute.Group) : null;

    public async ValueTask DisposeAsync()
    {
        await stop.CancelAsync();
        await running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        foreach (var (strategy, _) in lanes)
        {
            await strategy.DisposeAsync();
        }
        stop.Dispose();
    }

    private OutageWait? WaitOf(string strategy) => duringOutage.GetValueOrDefault(strategy)?.ToWait();

    private async Task RunAsync(Strategy strategy, StrategyRecord record)
    {
        using var timer = new PeriodicTimer(Every, time);
        var room = new SemaphoreSlim(MostOnTheWay);
        while (await timer.WaitForNextTickAsync(stop.Token))
        {
            var grown = Every * (time.GetElapsedTime(began) / QuickAtFirst);
            timer.Period = grown < Every ? Every : grown < Slowest ? grown : Slowest;
            if (room.Wait(0, CancellationToken.None))
            {
                _ = AskAsync(strategy, record, room);
            }
            else
            {
                record.Add(time.GetElapsedTime(began), TimeSpan.Zero, $"{MostOnTheWay} requests are already waiting");
            }
        }
    }

    private async Task AskAsync(Strategy strategy, StrategyRecord record, SemaphoreSlim room)
    {
        await Task.Yield();
        var startedAt = time.GetElapsedTime(began);
        var outage = isDown() ? duringOutage.GetOrAdd(strategy.Name, _ => new()) : null;
        if (outage is not null)
        {
            OutageSince ??= time.GetUtcNow();
        }
        string? error = null;
        try
        {
            await strategy.AskAsync(stop.Token);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            if (stop.IsCancellationRequested)
            {
                return;
            }
            error = e.Message.Length > LongestError ? string.Concat(e.Message.AsSpan(0, LongestError), "…") : e.Message;
        }
        finally
        {
            room.Release();
        }
        var wait = time.GetElapsedTime(began) - startedAt;
        record.Add(startedAt, wait, error);
        outage?.Add(startedAt, wait, error);
    }
}
