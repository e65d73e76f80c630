using System.Collections.Immutable;

namespace DemoApp.Redis.Applications;

/// <summary>One application that uses a site's testdb, and how it came through the last outage.</summary>
/// <param name="Name">As it names itself, else its library, else the address it comes from.</param>
/// <param name="CommandsPerSecond">Null where the database does not count them.</param>
/// <param name="GoneSince">Since when it has no connection; null: it has.</param>
/// <param name="Outage">Null: it has come through none.</param>
internal sealed record ApplicationStatus(
    string Site, string Name, string? Library, int Connections, double? CommandsPerSecond, DateTimeOffset? GoneSince, ApplicationOutage? Outage)
{
    /// <summary>Our own page, to compare with.</summary>
    public const string Own = "demoapp-shop";

    /// <summary>Longer away than this it is not shown any more.</summary>
    private static readonly TimeSpan Remembered = TimeSpan.FromMinutes(30);

    /// <summary>A client may give itself a new name each time.</summary>
    private const int Most = 50;

    /// <summary>When it was looked at last.</summary>
    public DateTimeOffset At { get; private init; }

    private DateTimeOffset FirstAt { get; init; }

    private long? Commands { get; init; }

    private ImmutableHashSet<string> Addresses { get; init; } = [];

    private (int Now, int BeforeOutage) Errors { get; init; }

    /// <summary>The database does not answer: nobody is connected to any use.</summary>
    public static ImmutableArray<ApplicationStatus> Lost(ImmutableArray<ApplicationStatus> before, SiteOutage? outage, DateTimeOffset now) =>
        [.. before.Select(one => one.Next([], null, null, outage, now))];

    /// <param name="clients">All connections, as the database lists them.</param>
    /// <param name="told">What it saw while it did not answer; null: it does not tell.</param>
    /// <param name="outage">The last one of this database; null: none was seen.</param>
    public static ImmutableArray<ApplicationStatus> Seen(
        string site, ImmutableArray<ApplicationStatus> before, IEnumerable<ClientListEntry> clients, ApplicationsInfo? told, SiteOutage? outage,
        DateTimeOffset now)
    {
        var here = clients.ToLookup(client => client.Application, StringComparer.Ordinal);
        // A database that did not notice the outage, because the way to it was cut, tells of an earlier one.
        var sawIt = told is not null && outage is { EndedAt: not null } && now - told.Answering >= outage.BeganAt;
        // Who gave no name may be anybody's redis-cli: it does not say that an application is back.
        var telling = (told?.Applications ?? []).Select(one => one.Name.Length > 0 ? one : one with { Back = null }).ToLookup(one => NameOf(one, before), StringComparer.Ordinal);
        var names = here.Select(group => group.Key).Concat(telling.Where(_ => sawIt).Where(IsHurt).Select(group => group.Key));
        var added = names.Except(before.Select(one => one.Name), StringComparer.Ordinal)
            .Select(name => new ApplicationStatus(site, name, null, 0, null, null, null) { FirstAt = now });
        return
        [
            .. before.Concat(added).Select(one => one.Next(
                [.. here[one.Name]], ApplicationInfo.Sum([.. telling[one.Name]]), told is null ? null : sawIt, outage, now))
                .Where(one => !one.IsForgotten(outage, now))
                .OrderByDescending(one => one.GoneSince ?? DateTimeOffset.MaxValue).Take(Most).OrderBy(one => one.Name, StringComparer.Ordinal),
        ];
    }

    private static bool IsHurt(IEnumerable<ApplicationInfo> told) => told.Any(one => one.Unanswered > 0);

    /// <summary>A connection that gave no name is of the one application that was seen at its address; where there were several, the address is its name.</summary>
    private static string NameOf(ApplicationInfo told, ImmutableArray<ApplicationStatus> known) => told.Name.Length > 0 ? told.Name
        : known.Where(one => one.Name != Own && one.Addresses.Contains(told.Address)).Take(2).ToArray() is [var only] ? only.Name : told.Address;

    /// <param name="sawIt">The database noticed the outage; null: it tells nothing.</param>
    private ApplicationStatus Next(ClientListEntry[] lines, ApplicationInfo? told, bool? sawIt, SiteOutage? site, DateTimeOffset now)
    {
        var next = lines.Length > 0 ? Here(lines, now) : Gone(now);
        if (site is null)
        {
            return next with { Errors = (told?.Errors ?? Errors.Now, 0) };
        }
        var isNew = site.BeganAt != Outage?.Site.BeganAt;
        var wasThere = FirstAt < site.BeganAt && (!(GoneSince < site.BeganAt) || Outage is { BackAfter: null });
        var outage = isNew && (wasThere || (sawIt == true && told is { Unanswered: > 0 })) ? ApplicationOutage.Begin(site, CommandsPerSecond) : Outage;
        var errors = (told?.Errors ?? Errors.Now, isNew ? Errors.Now : Errors.BeforeOutage);
        var back = lines.Length > 0 && site.EndedAt is { } ended ? now - lines.Max(line => line.Age) - ended : (TimeSpan?)null;
        return next with
        {
            Errors = errors,
            Outage = outage?.Site.BeganAt == site.BeganAt
                ? outage.With(site, back < TimeSpan.Zero ? TimeSpan.Zero : back, told, sawIt, errors.Item2) : outage,
        };
    }

    private ApplicationStatus Here(ClientListEntry[] lines, DateTimeOffset now)
    {
        var commands = lines.All(line => line.Commands is not null) ? lines.Sum(line => line.Commands) : null;
        return this with
        {
            Library = lines.Select(line => line.Library).FirstOrDefault(library => library is not null) ?? Library,
            Connections = lines.Length,
            GoneSince = null,
            Commands = commands,
            Addresses = [.. lines.Select(line => line.Host)],
            At = now,
            CommandsPerSecond = commands >= Commands && now > At ? (commands - Commands) / (now - At).TotalSeconds : null,
        };
    }

    private ApplicationStatus Gone(DateTimeOffset now) =>
        this with { Connections = 0, CommandsPerSecond = null, Commands = null, GoneSince = GoneSince ?? now, At = now };

    /// <summary>However long an outage lasts, who met it is told of after it.</summary>
    private bool IsForgotten(SiteOutage? outage, DateTimeOffset now) =>
        GoneSince is { } gone && now - (Outage is not null && outage?.EndedAt > gone ? outage.EndedAt.Value : gone) > Remembered;
}
