using DemoApp.Redis;
using DemoApp.Redis.Connections;
using DemoApp.Redis.Probing;
using StackExchange.Redis;

namespace DemoApp.Features.Applications;

/// <summary>
/// Tracks the applications that use each site's testdb. It asks only the database, so it works with any Redis that has CLIENT LIST.
/// </summary>
internal sealed class ApplicationRegistry : IClientObserver
{
    /// <summary>The client name of the comparison and the experiment. Like ReplicationWatch, it is not listed as an application.</summary>
    public const string Comparing = "demoapp-comparison";

    private readonly TestdbMonitor monitor;
    private readonly TestdbOptions options;
    private readonly TimeProvider time;
    private readonly Lock gate = new();
    private ImmutableDictionary<string, ImmutableArray<ApplicationStatus>> sites =
        ImmutableDictionary<string, ImmutableArray<ApplicationStatus>>.Empty;
    private ImmutableDictionary<string, SiteHistory> histories = ImmutableDictionary<string, SiteHistory>.Empty;
    private long askedAt;

    public ApplicationRegistry(TestdbMonitor monitor, TestdbOptions options, TimeProvider time)
    {
        (this.monitor, this.options, this.time) = (monitor, options, time);
        monitor.Changed += UpdateHistories;
    }

    public IEnumerable<ApplicationStatus> Current => sites.OrderBy(site => site.Key, StringComparer.Ordinal).SelectMany(site => site.Value);

    /// <summary>The timestamp of the last call to <see cref="Ask"/>.</summary>
    public long AskedAt => Volatile.Read(ref askedAt);

    /// <summary>Returns the applications and records the request, which makes polling more frequent.</summary>
    public IEnumerable<ApplicationStatus> Ask()
    {
        Volatile.Write(ref askedAt, time.GetTimestamp());
        return Current;
    }

    public async Task LookAsync(string site, IDatabase database)
    {
        var list = await DatabaseFacts.ClientsAsync(database);
        if (list.Length == 0)
        {
            return;
        }
        var info = ApplicationsInfo.Parse(await DatabaseFacts.InfoAsync(database, "applications"));
        if (info is { IsComplete: false })
        {
            return;
        }

        var clients = ClientListEntry.ReadAll(list).Where(client => client.Application is not "" && !IsOwnObserver(client.Application));
        if (info is not null)
        {
            var applications = info.Applications.Where(application => !IsOwnObserver(application.Name));
            info = info with { Applications = [.. applications.Select(CapOwnWait)] };
        }
        var now = time.GetUtcNow();
        Update(site, before => ApplicationStatus.Seen(site, before, clients, info, OutageOf(site, now), now));
    }

    public void Lost(string site)
    {
        var now = time.GetUtcNow();
        Update(site, before => ApplicationStatus.Lost(before, OutageOf(site, now), now));
    }

    /// <summary>Caps the shop's wait at its request deadline, because no request waits for the connection after that.</summary>
    private ApplicationInfo CapOwnWait(ApplicationInfo info)
    {
        if (info.Name == ApplicationStatus.Own && info.LongestWait > options.Deadline)
        {
            return info with { LongestWait = options.Deadline, Held = false };
        }
        return info;
    }

    private static bool IsOwnObserver(string application) => application is ReplicationWatch.Name or Comparing;

    /// <summary>Runs after every PING, so it writes only when the history changes.</summary>
    private void UpdateHistories()
    {
        lock (gate)
        {
            foreach (var health in monitor.Current)
            {
                var before = histories.GetValueOrDefault(health.Site) ?? SiteHistory.Begin(health.Since);
                var after = before.Step(health);
                if (after != before)
                {
                    histories = histories.SetItem(health.Site, after);
                }
            }
        }
    }

    private SiteOutage? OutageOf(string site, DateTimeOffset now) => histories.GetValueOrDefault(site)?.At(now);

    private void Update(string site, Func<ImmutableArray<ApplicationStatus>, ImmutableArray<ApplicationStatus>> update)
    {
        lock (gate)
        {
            var next = sites.SetItem(site, update(sites.GetValueOrDefault(site, [])));
            var all = next.Values.SelectMany(applications => applications).ToList();
            sites = next.ToImmutableDictionary(
                pair => pair.Key,
                pair => pair.Value.Select(application => ApplicationFailover.Follow(application, all)).ToImmutableArray());
        }
    }
}
