using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Diagnostics;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Model;
using DemoApp.Redis;

namespace DemoApp.Features.Strategies;

/// <summary>
/// Compares the ways to reach a site's database while it is broken. Begins with a break, so that every strategy is connected when the
/// outage comes, or else with the incident. It ends some time after the outage. Costs nothing while there is none.
/// </summary>
internal sealed class StrategyLab(
    TestdbOptions options, TestdbMonitor testdb, OperationLog operations, DiagnosisService diagnosis, TimeProvider time,
    ILoggerFactory loggers) : IHostedService, IDisposable
{
    private static readonly TimeSpan Look = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Afterwards = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan Longest = TimeSpan.FromHours(2);

    private readonly SemaphoreSlim one = new(1);

    /// <summary>
    /// The beginning of each cluster's last incident that was considered. A comparison that a presenter ends stays ended.
    /// </summary>
    private readonly ConcurrentDictionary<string, DateTimeOffset> considered = new();
    private volatile StrategyComparison? current;
    private volatile StrategiesView last = new(null, null, null, false, []);

    public StrategiesView View => current is { } under
        ? new(under.Site, under.StartedAt, null, true, under.Views) { Waits = under.Waits }
        : last;

    public OutageWaits? Waits => current is { } under ? under.Waits : last.Waits;

    /// <summary>Begins anew for a site; one that runs ends.</summary>
    public async Task<StrategiesView> BeginAsync(SiteConfig site, CancellationToken cancellationToken)
    {
        await one.WaitAsync(cancellationToken);
        try
        {
            await CloseAsync();
            // The comparison outlives the request, and its calls fail by design, so they stay out of that trace.
            Activity.Current = null;
            current = new(site, options, () => testdb[site.Name].IsDown, time, loggers);
            return View;
        }
        finally
        {
            one.Release();
        }
    }

    /// <summary>Ends the one that runs; what it saw stays to be read.</summary>
    public async Task<StrategiesView> EndAsync()
    {
        await one.WaitAsync(CancellationToken.None);
        try
        {
            await CloseAsync();
            return View;
        }
        finally
        {
            one.Release();
        }
    }

    public Task StartAsync(CancellationToken cancellationToken)
    {
        operations.Changed += OnOperation;
        diagnosis.Changed += OnDiagnosis;
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken)
    {
        operations.Changed -= OnOperation;
        diagnosis.Changed -= OnDiagnosis;
        return EndAsync();
    }

    public void Dispose() => one.Dispose();

    private void OnOperation(OperationView operation)
    {
        if (operation.IsNew && operation.Kind.Disrupts(operation)
            && options.Sites.FirstOrDefault(site => operation.Clusters.Contains(site.Name)) is { } site)
        {
            Follow(site);
        }
    }

    /// <summary>Covers the outages that no operation has announced, such as a break with kubectl.</summary>
    private void OnDiagnosis()
    {
        foreach (var site in options.Sites)
        {
            if (diagnosis.Diagnoses.GetValueOrDefault(site.Name) is not { OpenIncident: { } incident } cluster
                || !(cluster.InRecovery || cluster.IsInOutage(time.GetUtcNow()))
                || considered.GetValueOrDefault(site.Name) == incident.BeganAt)
            {
                continue;
            }
            // There is one comparison, and it stays with its cluster while that is down.
            if (current is { } other && other.Site != site.Name && diagnosis.Diagnoses[other.Site].OpenIncident is not null)
            {
                continue;
            }

            considered[site.Name] = incident.BeganAt;
            if (current is not { } running || running.Site != site.Name || running.OutageSince < incident.BeganAt - Look)
            {
                Follow(site);
            }
        }
    }

    private void Follow(SiteConfig site) => _ = Task.Run(async () =>
    {
        await BeginAsync(site, CancellationToken.None);
        // If a presenter has ended it or begun another meanwhile, that one is theirs to end.
        if (current is { } mine && mine.Site == site.Name)
        {
            await EndWhenHealedAsync(mine);
        }
    });

    private async Task EndWhenHealedAsync(StrategyComparison mine)
    {
        var (began, well) = (time.GetTimestamp(), time.GetTimestamp());
        using var timer = new PeriodicTimer(Look, time);
        while (current == mine && time.GetElapsedTime(began) < Longest && time.GetElapsedTime(well) < Afterwards
            && await timer.WaitForNextTickAsync())
        {
            var faulty = testdb[mine.Site].Status != TestdbStatus.Serving
                || operations.Current.Any(o => o.Status == OperationStatus.Running && o.Clusters.Contains(mine.Site));
            well = faulty ? time.GetTimestamp() : well;
        }
        if (current == mine)
        {
            await EndAsync();
        }
    }

    private async Task CloseAsync()
    {
        if (current is { } old)
        {
            last = new(old.Site, old.StartedAt, time.GetUtcNow(), false, old.Views) { Waits = old.Waits };
            current = null;
            await old.DisposeAsync();
        }
    }
}

/// <summary>The comparison that runs, or the last one.</summary>
internal sealed record StrategiesView(
    string? Site, DateTimeOffset? StartedAt, DateTimeOffset? EndedAt, bool Running, ImmutableArray<StrategyView> Strategies)
{
    /// <summary>Null until requests have met an outage.</summary>
    public OutageWaits? Waits { get; init; }
}
