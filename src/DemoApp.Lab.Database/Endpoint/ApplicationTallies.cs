using System.Globalization;
using System.Net;
using System.Text;

namespace DemoApp.Lab.Database.Endpoint;

/// <summary>
/// What each application met in the last outage. While the database is silent it alone sees who asks, so it tells afterwards, in the section
/// <c>applications</c> of INFO. Who is refused by the operating system is seen by nobody.
/// </summary>
internal sealed class ApplicationTallies(TimeProvider time)
{
    /// <summary>A client may give itself a new name each time.</summary>
    private const int Most = 100;

    /// <summary>What fails again sooner than this is still the same outage: a database may stumble when it returns.</summary>
    private static readonly TimeSpan Apart = TimeSpan.FromSeconds(10);

    private readonly Lock gate = new();
    private readonly Dictionary<(string Name, IPAddress Address), Tally> all = [];
    private long servedAt = time.GetTimestamp();
    private bool serves;

    /// <summary>The database stops answering: what was before is another outage's.</summary>
    public void Interrupt()
    {
        lock (gate)
        {
            serves = false;
            var isNew = time.GetElapsedTime(servedAt) >= Apart;
            foreach (var tally in all.Values)
            {
                tally.Back = null;
                if (isNew)
                {
                    (tally.Unanswered, tally.Longest, tally.LongestGivenUp) = (0, TimeSpan.Zero, TimeSpan.Zero);
                }
            }
        }
    }

    /// <summary>The database answers again.</summary>
    public void Resume()
    {
        lock (gate)
        {
            (servedAt, serves) = (time.GetTimestamp(), true);
        }
    }

    /// <summary>A client was answered on a connection that it made at a time.</summary>
    public void Answered(string name, IPAddress address, long connectedAt)
    {
        lock (gate)
        {
            // A connection from before an outage may tell late of its last answer.
            if (serves && connectedAt >= servedAt)
            {
                Of(name, address).Back ??= time.GetElapsedTime(servedAt, connectedAt);
            }
        }
    }

    /// <summary>A client has waited on a connection without getting an answer.</summary>
    /// <param name="name">Of the application.</param>
    /// <param name="address">It came from.</param>
    /// <param name="wait">From its first request to the end of the connection.</param>
    /// <param name="held">It had not given up when the database ended the connection.</param>
    public void Waited(string name, IPAddress address, TimeSpan wait, bool held)
    {
        lock (gate)
        {
            var tally = Of(name, address);
            tally.Unanswered++;
            tally.Longest = wait > tally.Longest ? wait : tally.Longest;
            if (!held && wait > tally.LongestGivenUp)
            {
                tally.LongestGivenUp = wait;
            }
        }
    }

    /// <summary>A client got errors that are about the state of the database and not about its request.</summary>
    public void Erred(string name, IPAddress address, long errors)
    {
        lock (gate)
        {
            Of(name, address).Errors += errors;
        }
    }

    /// <summary>A line for each. The name comes last, because it may contain commas.</summary>
    public string Section()
    {
        var text = new StringBuilder("# Applications\r\n");
        lock (gate)
        {
            text.Append(CultureInfo.InvariantCulture, $"answering_ms:{time.GetElapsedTime(servedAt).TotalMilliseconds:F0}\r\n");
            foreach (var ((name, address), tally) in all)
            {
                text.Append(CultureInfo.InvariantCulture, $"application:unanswered={tally.Unanswered},longest_wait_ms={tally.Longest.TotalMilliseconds:F0},");
                text.Append(CultureInfo.InvariantCulture, $"held={(tally.Held ? 1 : 0)},errors={tally.Errors},back_ms={tally.Back?.TotalMilliseconds ?? -1:F0},");
                text.Append(CultureInfo.InvariantCulture, $"address={address},name={name}\r\n");
            }
        }

        return text.ToString();
    }

    private Tally Of(string name, IPAddress address)
    {
        if (!all.TryGetValue((name, address), out var tally))
        {
            if (all.Count == Most)
            {
                all.Remove(all.MinBy(one => one.Value.SeenAt).Key);
            }

            all[(name, address)] = tally = new();
        }

        tally.SeenAt = time.GetTimestamp();
        return tally;
    }

    private sealed class Tally
    {
        public long SeenAt { get; set; }

        /// <summary>Connections on which something was asked and nothing answered.</summary>
        public int Unanswered { get; set; }

        public TimeSpan Longest { get; set; }

        /// <summary>The longest wait that the client ended itself.</summary>
        public TimeSpan LongestGivenUp { get; set; }

        /// <summary>
        /// The longest wait had not ended when the database returned. A client with a timeout is nearly always in the middle of a wait
        /// then, which by chance may be its longest: only a wait far beyond those it gave up counts.
        /// </summary>
        public bool Held => Longest > LongestGivenUp * 2;

        /// <summary>Since the start of the program.</summary>
        public long Errors { get; set; }

        /// <summary>From the database's return to the first connection that was answered; null: there was none yet.</summary>
        public TimeSpan? Back { get; set; }
    }
}
