using System.Collections.Immutable;
using DemoApp.Redis.Connections;

namespace DemoApp.Features.Applications;

/// <summary>The state of an application that uses a site's testdb, including its last outage.</summary>
/// <param name="Name">The client name, or else the library name, or else the client's address.</param>
/// <param name="CommandsPerSecond">Null if the database does not count commands.</param>
/// <param name="GoneSince">When the application lost its last connection; null while it is connected or sends commands.</param>
/// <param name="Outage">Null if no outage has affected the application.</param>
internal sealed record ApplicationStatus(
    string Site, string Name, string? Library, int Connections, double? CommandsPerSecond, DateTimeOffset? GoneSince, ApplicationOutage? Outage)
{
    /// <summary>The shop's client name. The shop is the baseline for other applications.</summary>
    public const string Own = TestdbConnection.ShopClientName;

    /// <summary>An application that has been disconnected for longer is removed.</summary>
    private static readonly TimeSpan Retention = TimeSpan.FromMinutes(30);

    /// <summary>Bounds the list, because a client may use a new name for each connection.</summary>
    private const int MaxCount = 50;

    /// <summary>An application without a connection is present for this long after a command: it may connect for each request.</summary>
    private static readonly TimeSpan MaxIdle = TimeSpan.FromSeconds(3);

    /// <summary>Unnamed clients without a connection are listed only after this much use, which leaves out a call of redis-cli.</summary>
    private static readonly TimeSpan MinUnnamedUse = TimeSpan.FromSeconds(2);

    /// <summary>Null if the application has sent no command of its own, or the database does not tell.</summary>
    public ApplicationActivity? Activity { get; init; }

    /// <summary>Its last failover away from this site, or null.</summary>
    public ApplicationFailover? Failover { get; init; }

    /// <summary>Whether one of its connections was ever seen waiting in a blocking read.</summary>
    public bool UsesBlockingReads { get; init; }

    /// <summary>The time of the last poll.</summary>
    public DateTimeOffset At { get; private init; }

    private DateTimeOffset FirstAt { get; init; }

    private long? Commands { get; init; }

    private (int Now, int BeforeOutage) Errors { get; init; }

    /// <summary>Marks all applications as disconnected, because the database does not respond.</summary>
    public static ImmutableArray<ApplicationStatus> Lost(ImmutableArray<ApplicationStatus> before, SiteOutage? outage, DateTimeOffset now) =>
        [.. before.Select(one => one.Next([], null, null, outage, now))];

    /// <param name="clients">The entries of CLIENT LIST.</param>
    /// <param name="info">The database's statistics from the outage; null if it has none.</param>
    /// <param name="outage">The database's last outage, or null.</param>
    public static ImmutableArray<ApplicationStatus> Seen(
        string site, ImmutableArray<ApplicationStatus> before, IEnumerable<ClientListEntry> clients, ApplicationsInfo? info,
        SiteOutage? outage,
        DateTimeOffset now)
    {
        var here = clients.ToLookup(client => client.Application, StringComparer.Ordinal);
        // After a network failure that the database did not notice, its statistics describe an earlier outage.
        var sawIt = info is not null && outage is { EndedAt: not null } && now - info.Answering >= outage.BeganAt;
        var reported = (info?.Applications ?? []).ToLookup(one => one.Name.Length > 0 ? one.Name : one.Address, StringComparer.Ordinal);
        var active = reported.Where(group => group.Any(one => IsInUse(one) || (sawIt && one.Unanswered > 0)));
        var names = here.Select(group => group.Key).Concat(active.Select(group => group.Key));
        var added = names.Except(before.Select(one => one.Name), StringComparer.Ordinal)
            .Select(name => new ApplicationStatus(site, name, null, 0, null, null, null) { FirstAt = now });
        return
        [
            .. before.Concat(added).Select(one => one.Next(
                [.. here[one.Name]], ApplicationInfo.Sum([.. reported[one.Name]]), info is null ? null : sawIt, outage, now))
                .Where(one => !one.IsForgotten(outage, now))
                .OrderByDescending(one => one.GoneSince ?? DateTimeOffset.MaxValue).Take(MaxCount)
                .OrderBy(one => one.Name, StringComparer.Ordinal),
        ];
    }

    private static bool IsInUse(ApplicationInfo info) =>
        info.Idle < MaxIdle && (info.Name.Length > 0 || info.Active - info.Idle >= MinUnnamedUse);

    /// <param name="sawIt">Whether the database noticed the outage; null if it has no application statistics.</param>
    private ApplicationStatus Next(ClientListEntry[] lines, ApplicationInfo? info, bool? sawIt, SiteOutage? site, DateTimeOffset now)
    {
        var next = (lines.Length > 0 || info?.Idle < MaxIdle ? Here(lines, info, now) : Gone(now)) with
        {
            Activity = info is { Active: { } active, Idle: { } idle } ? new(now - active, now - idle) : Activity,
        };
        if (site is null)
        {
            return next with { Errors = (info?.Errors ?? Errors.Now, 0) };
        }
        var isNew = site.BeganAt != Outage?.Site.BeganAt;
        var wasThere = FirstAt < site.BeganAt && (!(GoneSince < site.BeganAt) || Outage is { BackAfter: null });
        var outage = isNew && (wasThere || (sawIt == true && info is { Unanswered: > 0 }))
            ? ApplicationOutage.Begin(site, CommandsPerSecond) : Outage;
        var errors = (info?.Errors ?? Errors.Now, isNew ? Errors.Now : Errors.BeforeOutage);
        var back = lines.Length > 0 && site.EndedAt is { } ended ? now - lines.Max(line => line.Age) - ended : (TimeSpan?)null;
        return next with
        {
            Errors = errors,
            Outage = outage?.Site.BeganAt == site.BeganAt
                ? outage.With(site, back < TimeSpan.Zero ? TimeSpan.Zero : back, info, sawIt, errors.Item2) : outage,
        };
    }

    private ApplicationStatus Here(ClientListEntry[] lines, ApplicationInfo? info, DateTimeOffset now)
    {
        var commands = info?.Commands ?? (lines.All(line => line.Commands is not null) ? lines.Sum(line => line.Commands) : null);
        return this with
        {
            Library = lines.Select(line => line.Library).FirstOrDefault(library => library is not null) ?? Library ?? info?.Library,
            Connections = lines.Length,
            UsesBlockingReads = UsesBlockingReads || lines.Any(line => line.IsBlocked),
            GoneSince = null,
            Commands = commands,
            At = now,
            CommandsPerSecond = commands >= Commands && now > At ? (commands - Commands) / (now - At).TotalSeconds : null,
        };
    }

    private ApplicationStatus Gone(DateTimeOffset now) =>
        this with { Connections = 0, CommandsPerSecond = null, Commands = null, GoneSince = GoneSince ?? now, At = now };

    /// <summary>Counts the retention from the end of the outage, so that affected applications are still listed after a long one.</summary>
    private bool IsForgotten(SiteOutage? outage, DateTimeOffset now) =>
        GoneSince is { } gone && now - (Outage is not null && outage?.EndedAt > gone ? outage.EndedAt.Value : gone) > Retention;
}
