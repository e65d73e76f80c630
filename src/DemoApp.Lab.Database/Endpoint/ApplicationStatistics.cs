using System.Globalization;
using System.Net;
using System.Text;
using DemoApp.Lab.Database.Endpoint.Server;

namespace DemoApp.Lab.Database.Endpoint;

/// <summary>
/// Records how each client application uses the database and how it fared in the last outage, for the <c>applications</c> section of INFO.
/// Only the database can see who sends requests while it is silent. Connections that the operating system refuses are not seen.
/// </summary>
internal sealed class ApplicationStatistics(TimeProvider time)
{
    /// <summary>Bounds the tables, because a client may use a new name for every connection.</summary>
    private const int MaxApplications = 100;

    /// <summary>A failure this soon after a recovery counts as the same outage, because a recovering database may flap.</summary>
    private static readonly TimeSpan MinTimeBetweenOutages = TimeSpan.FromSeconds(10);

    /// <summary>A longer pause between two commands ends a period of activity.</summary>
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(10);

    /// <summary>An application that was last seen longer than this before an outage is taken to have stopped.</summary>
    private static readonly TimeSpan MaxAbsence = TimeSpan.FromMinutes(1);

    private readonly Lock gate = new();
    private readonly Dictionary<(string Name, IPAddress Address), ApplicationCounters> applications = [];

    /// <summary>The waits of clients that never gave their name, because their first command got no response.</summary>
    private readonly Dictionary<(string Greeting, IPAddress Address), WaitTotals> greetings = [];

    private long servingSince = time.GetTimestamp();
    private long outageStartedAt;
    private bool isServing;

    /// <summary>The number of connections of the last outage whose waits are not recorded yet.</summary>
    public int Pending { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); }

    /// <summary>Resets the waits, unless this failure continues the previous outage.</summary>
    public void OnOutageStarted()
    {
        lock (gate)
        {
            isServing = false;
            var isNew = time.GetElapsedTime(servingSince) >= MinTimeBetweenOutages;
            foreach (var counters in applications.Values)
            {
                (counters.ReconnectDelay, counters.Waits) = (null, isNew ? default : counters.Waits);
            }

            if (isNew)
            {
                outageStartedAt = time.GetTimestamp();
                greetings.Clear();
            }
        }
    }

    public void OnOutageEnded()
    {
        lock (gate)
        {
            (servingSince, isServing) = (time.GetTimestamp(), true);
        }
    }

    /// <summary>Records that a connection, opened at the timestamp <paramref name="connectedAt"/>, got responses.</summary>
    /// <param name="ownCommands">The number of commands since its last call, without handshakes and health checks.</param>
    /// <param name="errors">The number of errors since its last call; see <see cref="ServerStateErrors"/>.</param>
    public void RecordResponses(ClientIdentity who, IPAddress address, long connectedAt, long ownCommands, long errors)
    {
        lock (gate)
        {
            var counters = GetOrAdd(who.Application, address);
            counters.Errors += errors;
            counters.Greeting = who.Greeting ?? counters.Greeting;
            counters.Library = who.Library.Length > 0 ? who.Library : counters.Library;

            // A connection from before the outage may report its last response late.
            if (isServing && connectedAt >= servingSince)
            {
                counters.ReconnectDelay ??= time.GetElapsedTime(servingSince, connectedAt);
            }

            if (ownCommands > 0)
            {
                CountCommands(counters, ownCommands);
            }
        }
    }

    /// <summary>Records a connection that ended without a response.</summary>
    public void RecordWait(ClientIdentity who, IPAddress address, TimeSpan wait, WaitEnd end)
    {
        lock (gate)
        {
            if (who is { Application: "", Greeting: { } greeting })
            {
                if (greetings.TryGetValue((greeting, address), out var totals) || greetings.Count < MaxApplications)
                {
                    greetings[(greeting, address)] = totals.Add(WaitTotals.Create(wait, end));
                }

                return;
            }

            var counters = GetOrAdd(who.Application, address);
            counters.Waits = counters.Waits.Add(WaitTotals.Create(wait, end));
            counters.GivesNameFirst |= who.IsNamedWhileSilent;
        }
    }

    /// <summary>Formats one line per application. The name comes last, because it may contain commas.</summary>
    public string FormatInfoSection()
    {
        var (text, invariant) = (new StringBuilder("# Applications\r\n"), CultureInfo.InvariantCulture);
        lock (gate)
        {
            text.Append(invariant, $"answering_ms:{Milliseconds(time.GetElapsedTime(servingSince))}\r\npending:{Pending}\r\n");
            var owners = greetings.ToDictionary(one => one.Key, one => FindOwners(one.Key.Greeting, one.Key.Address));
            foreach (var one in applications.Values)
            {
                var (waits, shared) = (one.Waits, default(WaitTotals));
                if (one.Greeting is { } greeting && owners.TryGetValue((greeting, one.Address), out var all) && all.Contains(one))
                {
                    var unnamed = greetings[(greeting, one.Address)];
                    var isOnlyOwner = all.Count == 1 && !IsGreetingOfDemoApp(greeting, one.Address);
                    (waits, shared) = isOnlyOwner ? (waits.Add(unnamed), shared) : (waits, unnamed);
                }

                text.Append(invariant, $"application:unanswered={waits.Count},longest_wait_ms={Milliseconds(waits.Longest)},")
                    .Append(invariant, $"held={(waits.IsHeld ? 1 : 0)},errors={one.Errors},back_ms={Milliseconds(one.ReconnectDelay)},")
                    .Append(invariant, $"shared={shared.Count},shared_wait_ms={Milliseconds(shared.Longest)},commands={one.Commands},")
                    .Append(invariant, $"active_ms={Age(one, one.ActiveSince)},idle_ms={Age(one, one.LastCommandAt)},")
                    .Append(invariant, $"library={Uri.EscapeDataString(one.Library)},address={one.Address},name={one.Name}\r\n");
            }
        }

        return text.ToString();

        long Age(ApplicationCounters one, long timestamp) => Milliseconds(one.Commands == 0 ? null : time.GetElapsedTime(timestamp));
    }

    private static long Milliseconds(TimeSpan? duration) => duration is { } known ? (long)Math.Round(known.TotalMilliseconds) : -1;

    private static bool IsDemoApp(ApplicationCounters one) => one.Name.StartsWith("demoapp-", StringComparison.Ordinal);

    /// <summary>With a password, DemoApp's own clients begin with AUTH, as most others do.</summary>
    private bool IsGreetingOfDemoApp(string greeting, IPAddress address) =>
        applications.Values.Any(own => IsDemoApp(own) && own.Greeting == greeting && own.Address.Equals(address));

    private void CountCommands(ApplicationCounters counters, long count)
    {
        var (last, now) = (counters.LastCommandAt, counters.LastSeenAt);
        if (counters.Commands == 0 || last < servingSince || time.GetElapsedTime(last, now) > MaxPause)
        {
            counters.ActiveSince = now;
        }

        (counters.Commands, counters.LastCommandAt) = (counters.Commands + count, now);
    }

    /// <summary>Finds the applications that open their connections this way. One that came after the outage is the last resort.</summary>
    private List<ApplicationCounters> FindOwners(string greeting, IPAddress address)
    {
        var alike = applications.Values
            .Where(one => one.Greeting == greeting && one.Address.Equals(address) && !one.GivesNameFirst && !IsDemoApp(one))
            .Where(one => time.GetElapsedTime(one.LastSeenAt, outageStartedAt) <= MaxAbsence).ToList();
        return alike.FindAll(one => one.FirstSeenAt < servingSince) is { Count: > 0 } earlier ? earlier : alike;
    }

    private ApplicationCounters GetOrAdd(string name, IPAddress address)
    {
        var now = time.GetTimestamp();
        if (!applications.TryGetValue((name, address), out var counters))
        {
            if (applications.Count == MaxApplications)
            {
                applications.Remove(applications.MinBy(one => one.Value.LastSeenAt).Key);
            }

            applications[(name, address)] = counters = new(name, address, now);
        }

        counters.LastSeenAt = now;
        return counters;
    }
}
