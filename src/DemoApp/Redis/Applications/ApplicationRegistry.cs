using System.Collections.Immutable;
using DemoApp.Redis.Connections;
using StackExchange.Redis;

namespace DemoApp.Redis.Applications;

/// <summary>The applications that use each site's testdb, learnt from the database alone: so it works on every Redis that lists its clients.</summary>
internal sealed class ApplicationRegistry
{
    /// <summary>The name of the clients that compare the routes: like the watch's own they are nobody's application.</summary>
    public const string Comparing = "demoapp-comparison";

    private const string Watching = "demoapp-replication";

    private readonly TestdbMonitor monitor;
    private readonly TestdbOptions options;
    private readonly TimeProvider time;
    private readonly Lock gate = new();
    private ImmutableDictionary<string, ImmutableArray<ApplicationStatus>> sites = ImmutableDictionary<string, ImmutableArray<ApplicationStatus>>.Empty;
    private ImmutableDictionary<string, SiteHistory> courses = ImmutableDictionary<string, SiteHistory>.Empty;
    private long askedAt;

    public ApplicationRegistry(TestdbMonitor monitor, TestdbOptions options, TimeProvider time)
    {
        (this.monitor, this.options, this.time) = (monitor, options, time);
        monitor.Changed += Follow;
    }

    public IEnumerable<ApplicationStatus> Current => sites.OrderBy(site => site.Key, StringComparer.Ordinal).SelectMany(site => site.Value);

    /// <summary>When somebody looked at them last.</summary>
    public long AskedAt => Volatile.Read(ref askedAt);

    /// <summary>Somebody looks at them: from now on they are asked for more often.</summary>
    public IEnumerable<ApplicationStatus> Ask()
    {
        Volatile.Write(ref askedAt, time.GetTimestamp());
        return Current;
    }

    public async Task LookAsync(string site, IDatabase database)
    {
        var list = await DatabaseFacts.ClientsAsync(database);
        if (list.Length > 0)
        {
            var told = await DatabaseFacts.ApplicationsAsync(database);
            var clients = ClientListEntry.ReadAll(list).Where(client => !IsNobody(client.Application));
            told = told is null ? null : told with { Applications = [.. told.Applications.Where(one => one.Name is not (Watching or Comparing)).Select(Ended)] };
            var now = time.GetUtcNow();
            Put(site, ApplicationStatus.Seen(site, Of(site), clients, told, OutageOf(site, now), now));
        }
    }

    public void Lost(string site)
    {
        var now = time.GetUtcNow();
        Put(site, ApplicationStatus.Lost(Of(site), OutageOf(site, now), now));
    }

    /// <summary>Our own page ends its requests at a deadline; what its connections go on waiting for, nobody waits for.</summary>
    private ApplicationInfo Ended(ApplicationInfo told) =>
        told.Name == ApplicationStatus.Own && told.LongestWait > options.Deadline ? told with { LongestWait = options.Deadline, Held = false } : told;

    private static bool IsNobody(string application) => application is Watching or Comparing or "";

    /// <summary>Called with every PING; mostly nothing has changed.</summary>
    private void Follow()
    {
        lock (gate)
        {
            foreach (var health in monitor.Current)
            {
                var before = courses.GetValueOrDefault(health.Site) ?? SiteHistory.Begin(health.Since);
                if (before.Step(health) is var after && after != before)
                {
                    courses = courses.SetItem(health.Site, after);
                }
            }
        }
    }

    private SiteOutage? OutageOf(string site, DateTimeOffset now) => courses.GetValueOrDefault(site)?.At(now);

    private ImmutableArray<ApplicationStatus> Of(string site) => sites.GetValueOrDefault(site, []);

    private void Put(string site, ImmutableArray<ApplicationStatus> applications) =>
        ImmutableInterlocked.AddOrUpdate(ref sites, site, applications, (_, _) => applications);
}
