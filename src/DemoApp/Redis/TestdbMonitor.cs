using System.Collections.Immutable;
using DemoApp.Platform.Background;
using DemoApp.Redis.Probing;
using Microsoft.Extensions.Logging;

namespace DemoApp.Redis;

/// <summary>
/// Health of every site's database, and of what is behind its other routes, as seen last. Reading never waits; <see cref="Changed"/> is
/// raised outside the lock.
/// </summary>
internal sealed partial class TestdbMonitor
{
    public const string StaleDetail = "DemoApp's own probe keeps failing; see its log";

    private readonly Lock gate = new();
    private readonly TimeProvider time;
    private readonly ILogger logger;
    private readonly ErrorBoundary boundary;
    private readonly ImmutableArray<SiteConfig> sites;
    private readonly TaskCompletionSource looked = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile TestdbHealth[] current;

    public TestdbMonitor(TestdbOptions options, TimeProvider time, ILogger<TestdbMonitor> logger)
    {
        this.time = time;
        this.logger = logger;
        boundary = new(logger);
        var now = time.GetUtcNow();
        sites = options.Sites;
        current = [.. new[] { TestdbRoute.Own, TestdbRoute.Federated, TestdbRoute.Group }.SelectMany(service => options.Sites.Select(site =>
            new TestdbHealth(site.Name, TestdbStatus.Unknown, now, null, "not asked yet", now)
            {
                Service = service,
                NeverAnswered = true,
            }))];
    }

    /// <summary>The site's own database, one entry a site, in the order of the configuration.</summary>
    public ImmutableArray<TestdbHealth> Current => [.. current.AsSpan(0, sites.Length)];

    /// <summary>Ends once every site's own database was asked for the first time, whatever came of it.</summary>
    public Task Looked => looked.Task;

    /// <summary>Raised when a status changes, and with each PING (latency, age). Handlers must be quick.</summary>
    public event Action? Changed;

    public TestdbHealth this[string site] => this[site, TestdbRoute.Own];

    public TestdbHealth this[string site, string service] =>
        Array.Find(current, health => health.Site == site && health.Service == service)
            ?? throw new ArgumentException($"No {service} of a site '{site}'.", nameof(site));

    internal void Observe(TestdbRoute route, PingResult seen)
    {
        var (status, latency, detail) = seen;
        var hasAnswered = seen.IsServing || seen.Talks;
        var tunnelError = hasAnswered || route.Service != TestdbRoute.Own
            ? null
            : sites.First(site => site.Name == route.Site).GetTunnelError();
        if (tunnelError is not null)
        {
            (status, detail) = (TestdbStatus.Refused, $"the port-forward is broken: {tunnelError}");
        }
        else if (
            seen.Cut && route.Service == TestdbRoute.Own && sites.First(site => site.Name == route.Site).GetPodRefusal() is { } refusal)
        {
            detail = refusal;
        }
        else if (
            !hasAnswered && status == TestdbStatus.Silent && route.Service == TestdbRoute.Own
            && sites.First(site => site.Name == route.Site).GetTunnelDelay() is { } delay)
        {
            detail = $"no answer, and {delay}";
        }

        TestdbHealth before, after;
        lock (gate)
        {
            var index = Array.FindIndex(current, health => health.Site == route.Site && health.Service == route.Service);
            before = current[index];
            var now = time.GetUtcNow();
            after = before with
            {
                Status = status, Since = before.Status == status ? before.Since : now,
                Latency = latency, Detail = detail, Talks = seen.Talks, Remedy = seen.Remedy, Connect = FindConnect(route, seen),
                NeverAnswered = before.NeverAnswered && !hasAnswered,
                TunnelError = tunnelError, IsOutOfMemory = seen.IsOutOfMemory, ObservedAt = now,
                RecentLatencies = latency is { } last ? [.. before.RecentLatencies.Add(last).TakeLast(TestdbHealth.RecentPings)] : [],
            };
            var next = (TestdbHealth[])current.Clone();
            next[index] = after;
            current = next;
            if (!looked.Task.IsCompleted && Current.All(health => health.Status != TestdbStatus.Unknown))
            {
                looked.TrySetResult();
            }
        }
        if (before.Status != after.Status)
        {
            Log.StatusChanged(logger, route.Service, route.Site, before.Status, after.Status, detail ?? "answers");
        }
        boundary.Notify(Changed);
    }

    /// <summary>Withdraws the last result of a route whose probe keeps throwing.</summary>
    internal void MarkStale(TestdbRoute route) => Observe(route, new(TestdbStatus.Unknown, null, StaleDetail));

    private TestdbStatus? FindConnect(TestdbRoute route, PingResult seen)
    {
        if (sites.First(site => site.Name == route.Site).Settings.UsesPortForward)
        {
            return null;
        }
        return seen.IsServing || seen.Talks || seen.Cut ? TestdbStatus.Serving : seen.Connect;
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Information, Message = "{Service} of {Site}: {Before} -> {After} ({Detail})")]
        public static partial void StatusChanged(
            ILogger logger, string service, string site, TestdbStatus before, TestdbStatus after, string detail);
    }
}
