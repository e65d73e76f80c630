using System.IO.Enumeration;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Verdicts;

/// <summary>Something that the application did before the fault, and must do again after it.</summary>
/// <param name="IsPrefix">Whether the activity's target is only the start of the real ones.</param>
internal sealed record Expectation(Activity Activity, bool IsPrefix = false)
{
    /// <summary>A pool may succeed on one connection and fail on the next, so one success does not count.</summary>
    public static readonly TimeSpan MinStreak = TimeSpan.FromSeconds(1);

    /// <summary>An error reply to a blocking read comes at once, so a read that has blocked for this long works.</summary>
    private static readonly TimeSpan MinBlock = TimeSpan.FromMilliseconds(300);

    /// <summary>The test does not wait for the end of a read that blocks for longer than this.</summary>
    private static readonly TimeSpan MaxAwaitedBlock = TimeSpan.FromSeconds(5);

    /// <summary>The starts of targets that this does not stand for, because they belong to other work.</summary>
    public IReadOnlyList<string> Except { get; init; } = [];

    /// <summary>How many such subscriptions there were.</summary>
    public int Count { get; init; } = 1;

    /// <summary>The longest pause between two such commands.</summary>
    public TimeSpan Interval { get; init; }

    /// <inheritdoc cref="Exchange.BlocksFor"/>
    public TimeSpan? BlocksFor { get; init; }

    /// <summary>The URL for which the application sends this write exactly once per request; null if there is none.</summary>
    public string? WrittenOnceBy { get; init; }

    public ActivityKind Kind => Activity.Kind;

    /// <summary>The channel of a subscription, or else the command and its key.</summary>
    public string Name =>
        (Kind == ActivityKind.Subscription ? Activity.Target : $"{Activity}") + (IsPrefix && Activity.Target != "" ? "*" : "");

    /// <summary>A rare command cannot be back before it is due.</summary>
    public TimeSpan Allowance => Kind == ActivityKind.Command && Interval > MinStreak ? Interval : TimeSpan.Zero;

    /// <summary>How much longer than a streak it may take to see that this works again, and not only once.</summary>
    public TimeSpan ConfirmationTime => BlocksFor <= MaxAwaitedBlock ? BlocksFor.Value : Allowance;

    public bool Matches(Exchange exchange)
    {
        var (kind, command, target) = exchange.Activity;
        if (kind != Kind || command != Activity.Command)
        {
            return false;
        }
        // A random id may happen to have no digit, so a pattern also matches words.
        return (target == Activity.Target && !IsPrefix) || (!Except.Any(Starts)
            && (IsPrefix ? Starts(Activity.Target) : FileSystemName.MatchesSimpleExpression(Activity.Target, target, ignoreCase: false)));

        bool Starts(string prefix) => target.StartsWith(prefix, StringComparison.Ordinal);
    }

    /// <param name="exchanges">In the order in which they were sent.</param>
    /// <returns>When it worked again after the database's return; null if it has not.</returns>
    public TimeSpan? FindReturn(IEnumerable<Exchange> exchanges, TimeSpan beganAt, TimeSpan returnedAt, TimeSpan now)
    {
        var own = exchanges.Where(exchange => exchange.IsForwarded && Matches(exchange)).ToList();
        var since = own.Where(exchange => !(exchange.EndedAt < returnedAt)).ToList();
        var backAt = Kind switch
        {
            ActivityKind.Subscription => FindSubscribed(
                [.. since.Where(exchange => exchange.Succeeded)], returnedAt,
                Count - own.Count(exchange => exchange.IsUnsubscribed && exchange.SentAt < beganAt && exchange.EndedAt >= beganAt)),
            ActivityKind.BlockingRead => FindReading(since.FindAll(read => read.Error is null), now),
            _ => FindStreak(since),
        };
        return backAt < returnedAt ? returnedAt : backAt;
    }

    private static TimeSpan? FindSubscribed(List<Exchange> subscriptions, TimeSpan returnedAt, int count) => count <= 0 ? returnedAt
        : subscriptions.Find(
            latest => subscriptions.Count(one => one.SentAt <= latest.SentAt && !(one.EndedAt < latest.SentAt)) >= count)?.SentAt;

    /// <summary>A client may resend a read for a caller that has given up, so a read that ends must be followed by another.</summary>
    private static TimeSpan? FindReading(List<Exchange> reads, TimeSpan now)
    {
        var first = reads.Find(read => read.Succeeded || (read.EndedAt ?? now) - read.SentAt >= MinBlock);
        return reads.Exists(read => read.SentAt - first?.SentAt >= MinStreak
            || (read.EndedAt is null && read.BlocksFor > MaxAwaitedBlock && now - read.SentAt >= MinStreak)) ? first?.SentAt : null;
    }

    /// <summary>Only the errors that a fault causes break a streak. Others may be part of the application's normal work.</summary>
    private static TimeSpan? FindStreak(List<Exchange> commands)
    {
        var lastError = commands.FindLastIndex(command => command.ErrorCode is "READONLY" or "LOADING" or "NOSCRIPT" or "EXECABORT");
        return commands.Skip(lastError + 1).Where(command => command.Succeeded).ToList() is [var first, .., var last]
            && last.SentAt - first.SentAt >= MinStreak ? first.RepliedAt : null;
    }
}
