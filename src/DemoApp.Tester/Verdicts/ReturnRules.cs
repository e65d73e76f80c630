using DemoApp.Tester.Learning;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Verdicts;

/// <summary>The rules for when learned work is back after the database's return.</summary>
/// <param name="exchanges">In the order in which they were sent.</param>
internal sealed class ReturnRules(IReadOnlyList<Exchange> exchanges, TimeSpan beganAt, TimeSpan returnedAt, TimeSpan now)
{
    private readonly List<Exchange> sinceReturn =
        [.. exchanges.Where(exchange => exchange.IsForwarded && exchange.LastedUntil(returnedAt))];

    /// <returns>When the work was back; null if it is not.</returns>
    public TimeSpan? Find(Expectation expected)
    {
        var own = sinceReturn.FindAll(expected.Matches);
        var backAt = expected.Kind switch
        {
            ActivityKind.Subscription or ActivityKind.Tracking => SubscribedAgain(expected, own),
            ActivityKind.BlockingRead => ReadsAgain(own),
            _ => SucceedsAgain(own),
        };
        backAt = new[] { backAt, TakesJobsAgain(expected, own) }.Min();
        return backAt < returnedAt ? returnedAt : backAt;
    }

    /// <summary>As many connections must have the subscription as before, less those that the application ended itself.</summary>
    private TimeSpan? SubscribedAgain(Expectation expected, List<Exchange> own)
    {
        var ended = exchanges.Count(
            exchange => expected.Matches(exchange) && exchange.IsUnsubscribed && exchange.SentAt < beganAt && exchange.EndedAt >= beganAt);
        if (ended >= expected.Count)
        {
            return returnedAt;
        }
        var subscriptions = own.FindAll(subscription => subscription.Succeeded);
        return subscriptions.Find(latest => CountOpenAt(latest.SentAt) >= expected.Count - ended)?.SentAt;

        int CountOpenAt(TimeSpan time) => subscriptions.Count(other => other.SentAt <= time && other.LastedUntil(time));
    }

    /// <summary>A client may resend a read for a caller that has given up, so a read that ends must be followed by another.</summary>
    private TimeSpan? ReadsAgain(List<Exchange> own)
    {
        var reads = own.FindAll(read => read.Error is null);
        if (reads.Find(read => read.Succeeded || (read.EndedAt ?? now) - read.SentAt >= Expectation.MinBlock) is not { } first)
        {
            return null;
        }
        var isRepeated = reads.Exists(read => read.SentAt - first.SentAt >= Expectation.MinStreak);
        var blocksForLong = reads.Exists(
            read => read.IsOpen && read.BlocksFor > Expectation.MaxAwaitedBlock && now - read.SentAt >= Expectation.MinStreak);
        return isRepeated || blocksForLong ? first.SentAt : null;
    }

    /// <summary>A command must succeed for a whole streak. Errors that no fault causes may be part of its normal work.</summary>
    private static TimeSpan? SucceedsAgain(List<Exchange> own)
    {
        var successes = own.Skip(own.FindLastIndex(IsFaultError) + 1).Where(command => command.Succeeded).ToList();
        return successes is [var first, .., var last] && last.SentAt - first.SentAt >= Expectation.MinStreak ? first.RepliedAt : null;
    }

    /// <summary>A worker with a backlog does not block, and may fetch its jobs by another command than when it is idle.</summary>
    private TimeSpan? TakesJobsAgain(Expectation expected, List<Exchange> own)
    {
        if (expected.Queues is [] || own is [.., { Error: not null }])
        {
            return null;
        }
        return SucceedsAgain(sinceReturn.FindAll(expected.IsSameJob));
    }

    private static bool IsFaultError(Exchange exchange) =>
        exchange.ErrorCode is "READONLY" or "LOADING" or "NOSCRIPT" or "EXECABORT" or "OOM" or "NOGROUP";
}
