using System.IO.Enumeration;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Learning;

/// <summary>Something that the application did before the fault, and must do again after it.</summary>
/// <param name="IsPrefix">Whether the activity's target is only the start of the real ones.</param>
internal sealed record Expectation(Activity Activity, bool IsPrefix = false)
{
    /// <summary>A pool may succeed on one connection and fail on the next, so one success does not count.</summary>
    public static readonly TimeSpan MinStreak = TimeSpan.FromSeconds(1);

    /// <summary>An error reply to a blocking read comes at once, so a read that has blocked for this long works.</summary>
    public static readonly TimeSpan MinBlock = TimeSpan.FromMilliseconds(300);

    /// <summary>The test does not wait for the end of a read that blocks for longer than this.</summary>
    public static readonly TimeSpan MaxAwaitedBlock = TimeSpan.FromSeconds(5);

    public static readonly Expectation Deliveries = new(new Activity(ActivityKind.Delivery, "{id} in jobs or messages", ""));

    /// <summary>The starts of targets that this does not stand for, because they belong to other work.</summary>
    public IReadOnlyList<string> Except { get; init; } = [];

    /// <summary>How many such subscriptions there were.</summary>
    public int Count { get; init; } = 1;

    /// <summary>The longest pause between two such commands.</summary>
    public TimeSpan Interval { get; init; }

    /// <summary><see cref="Interval"/> without the long pauses that the watch saw only once. A pass must not depend on those.</summary>
    public TimeSpan UsualInterval { get => Interval > MinStreak && field < Interval ? field : Interval; init; } = TimeSpan.MaxValue;

    /// <inheritdoc cref="Exchange.BlocksFor"/>
    public TimeSpan? BlocksFor { get; init; }

    /// <inheritdoc cref="Exchange.Queues"/>
    public IReadOnlyList<string> Queues { get; init; } = [];

    /// <summary>Whether it is sent about as often as a URL is requested, or more often, so that the requests may cause it.</summary>
    public bool IsPrompted { get; init; }

    /// <summary>Whether the application does this without any request. The requests' commands then do not prove that it is back.</summary>
    public bool IsOwn { get; init; }

    /// <summary>Whether this worker got jobs in the watch.</summary>
    public bool TookJobs { get; init; }

    /// <summary>Whether this worker found its queue empty in the watch, so that <see cref="Interval"/> includes its sleep.</summary>
    public bool WasIdle { get; init; }

    /// <summary>How many workers this one stands for.</summary>
    public Readers Readers { get; init; } = Readers.One;

    /// <summary>It is null if the workers block, or found their queue empty too rarely in the watch.</summary>
    public PollRate? PollRate { get; init; }

    /// <summary>Whether it waits for its jobs in Redis, and does not poll.</summary>
    public bool Blocks => BlocksFor >= MinBlock;

    public bool IsWorker => IsOwn && Queues is not [];

    public ActivityKind Kind => Activity.Kind;

    /// <summary>Its name before its target was cut to a prefix; null if the prefix names it.</summary>
    public string? LearnedName { get; init; }

    public string Name => LearnedName ?? Pattern;

    /// <summary>The channel of a subscription, or else the command and its key, with <c>*</c> for what may vary.</summary>
    public string Pattern
    {
        get
        {
            var name = Kind == ActivityKind.Subscription ? Activity.ToName(Activity.Target) : $"{Activity}";
            return IsPrefix && Activity.Target != "" && Kind != ActivityKind.Tracking ? $"{name}*" : name;
        }
    }

    /// <summary>A rare command cannot be back before it is due.</summary>
    public TimeSpan Allowance => Interval > MinStreak || Kind == ActivityKind.Delivery ? Interval : TimeSpan.Zero;

    /// <summary>A longer pause means that the work has stopped.</summary>
    public TimeSpan MaxPause => (1.25 * Interval) + MinStreak;

    /// <summary>How much longer than a streak it may take to see that this works again, and not only once.</summary>
    public TimeSpan ConfirmationTime => Allowance + (BlocksFor <= MaxAwaitedBlock ? BlocksFor.Value : TimeSpan.Zero);

    public bool Matches(Exchange exchange)
    {
        if (Kind == ActivityKind.Delivery)
        {
            return exchange.Taken is not [];
        }
        var (kind, command, target) = exchange.Activity;
        if (kind != Kind || command != Activity.Command || !HasSender(exchange))
        {
            return false;
        }
        if (target == Activity.Target && !IsPrefix)
        {
            return true;
        }
        if (Except.Any(StartsWith))
        {
            return false;
        }
        // A random id may happen to have no digit, so a pattern also matches words.
        return IsPrefix ? StartsWith(Activity.Target) : FileSystemName.MatchesSimpleExpression(Activity.Target, target, ignoreCase: false);

        bool StartsWith(string prefix) => target.StartsWith(prefix, StringComparison.Ordinal);
    }

    /// <summary>Whether the exchange is this work, or takes jobs from the same queue in another way.</summary>
    public bool IsSameJob(Exchange exchange) =>
        Matches(exchange) || (exchange.IsFetch && exchange.Queues.Any(Queues.Contains) && HasSender(exchange));

    /// <summary>
    /// Whether the exchange counts towards <see cref="Readers"/>. A worker that blocks may use a second connection to take the job.
    /// </summary>
    public bool IsRead(Exchange exchange) => IsSameJob(exchange) && (!Blocks || exchange.BlocksFor is not null);

    /// <summary>Each <c>--worker</c> must fetch and subscribe again itself, but any of them may get the jobs.</summary>
    /// <param name="worker">See <see cref="Activity.Worker"/>.</param>
    public bool AcceptsSender(int worker)
    {
        if (worker == Activity.Worker || Kind == ActivityKind.Delivery)
        {
            return true;
        }
        return worker > 0 && Activity.Worker > 0 && !IsWorker && !Activity.IsLasting;
    }

    /// <summary>The second cluster has one port for all, so the sender is unknown there.</summary>
    private bool HasSender(Exchange exchange) => exchange.Cluster > 0 || AcceptsSender(exchange.Activity.Worker);
}
