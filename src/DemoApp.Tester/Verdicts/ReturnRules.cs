using DemoApp.Tester.Learning;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Verdicts;

/// <summary>
/// The rule for when learned work is back: at the start of a streak without a pause, if it has not stopped again since.
/// </summary>
internal sealed class ReturnRules(Observation seen)
{
    private readonly TimeSpan? quietFrom = seen.QuietFrom;

    private readonly List<Exchange> sinceReturn =
        [.. seen.Exchanges.Where(exchange => exchange.IsForwarded && !exchange.IsToSentinel && exchange.LastedUntil(seen.ReturnedAt))];

    /// <param name="trustsRequests">Whether commands that the requests may have caused count for the application's own work.</param>
    /// <returns>When the work was back; null if it is not.</returns>
    public TimeSpan? Find(Expectation expected, bool trustsRequests = false)
    {
        // What the requests cause ends with them.
        var until = expected.IsOwn || expected.Activity.IsLasting ? seen.Now : seen.PausedAt ?? seen.Now;
        if (expected.Activity.IsLasting && CountUnsubscribed(expected) >= expected.Count)
        {
            return seen.ReturnedAt;
        }
        var signs = FindSignsOfLife(expected).FindAll(sign => sign.SentAt <= until);
        if (signs.MaxBy(sign => sign.EndedAt ?? until) is not { } last || until - last.EndedAt > GetMaxPause(expected, last))
        {
            return null;
        }

        var pauses = Rhythm.FindPauses(signs).Where(pause => pause.Length > GetMaxPause(expected, pause.Before)).ToList();
        List<TimeSpan> starts = [signs[0].SentAt, .. pauses.Select(pause => pause.After.SentAt), TimeSpan.MaxValue];
        // A hiccup does not undo a streak, but a pause beyond the limit does.
        var first = pauses.FindLastIndex(pause => pause.Length > seen.GetLimit(expected)) + 1;
        for (var i = first; i < starts.Count - 1; i++)
        {
            var run = signs.FindAll(sign => sign.SentAt >= starts[i] && sign.SentAt < starts[i + 1]);
            if (IsStreak(trustsRequests || !expected.IsOwn ? run : run.FindAll(sign => seen.Baseline.IsOwn(sign, quietFrom))))
            {
                return new[] { run[0].BlocksFor is null ? run[0].RepliedAt!.Value : run[0].SentAt, seen.ReturnedAt }.Max();
            }
        }
        return null;
    }

    /// <summary>Returns the exchanges that show the work to be alive, in the order in which they were sent.</summary>
    public List<Exchange> FindSignsOfLife(Expectation expected)
    {
        if (expected.Activity.IsLasting)
        {
            return FindCompleteSubscriptions(expected);
        }
        // A worker with a backlog does not block, and may fetch its jobs by another command than when it is idle.
        var attempts = sinceReturn.FindAll(expected.IsSameJob);
        var signs = attempts.Skip(attempts.FindLastIndex(attempt => IsSetback(attempt) && expected.Matches(attempt)) + 1)
            .Where(attempt => (attempt.Succeeded || HasBlocked(attempt)) && !seen.IsOnOldMaster(attempt));
        return expected.Kind == ActivityKind.Delivery
            ? [.. signs.Select(delivery => delivery with { SentAt = delivery.RepliedAt!.Value }).OrderBy(delivery => delivery.SentAt)]
            : [.. signs];
    }

    /// <summary>A worker that was never idle in the watch may sleep when it finds nothing, but not for longer than the limit.</summary>
    private TimeSpan GetMaxPause(Expectation expected, Exchange before) =>
        expected.MaxPause + (expected is { IsWorker: true, WasIdle: false } && before.IsEmpty ? seen.Options.BackWithin : TimeSpan.Zero);

    /// <summary>A client may resend a command for a caller that has given up, so one that ends must be followed by another.</summary>
    private bool IsStreak(List<Exchange> run) =>
        (run is [var first, .., var last] && last.SentAt - first.SentAt >= Expectation.MinStreak)
        || run.Exists(sign => sign.IsOpen && seen.Now - sign.SentAt >= Expectation.MinStreak
            && (sign.Activity.IsLasting || sign.BlocksFor > Expectation.MaxAwaitedBlock));

    private bool HasBlocked(Exchange read) =>
        read is { BlocksFor: not null, Error: null } && (read.EndedAt ?? seen.Now) - read.SentAt >= Expectation.MinBlock;

    /// <summary>As many connections must have the subscription as before, less those that the application ended itself.</summary>
    /// <returns>The subscriptions that made the number complete, each ending when it no longer was.</returns>
    private List<Exchange> FindCompleteSubscriptions(Expectation expected)
    {
        var needed = Math.Max(1, expected.Count - CountUnsubscribed(expected));
        var subscriptions = sinceReturn
            .FindAll(exchange => exchange.Succeeded && expected.Matches(exchange) && !seen.IsOnOldMaster(exchange));
        return
        [
            .. Concurrency.FindComplete(subscriptions, needed)
                .Select(moment => moment.Latest with { EndedAt = moment.FirstToEnd.IsUnsubscribed ? null : moment.FirstToEnd.EndedAt }),
        ];
    }

    private int CountUnsubscribed(Expectation expected) => seen.Exchanges.Count(exchange =>
        exchange.IsUnsubscribed && exchange.SentAt < seen.BeganAt && exchange.EndedAt >= seen.BeganAt && expected.Matches(exchange));

    /// <summary>Whether it shows that the fault still affects the work. Other errors may be part of an application's normal work.</summary>
    private bool IsSetback(Exchange exchange) => (exchange.IsWrite && seen.IsOnOldMaster(exchange))
        || exchange.ErrorCode is "READONLY" or "LOADING" or "NOSCRIPT" or "EXECABORT" or "OOM" or "NOGROUP";
}
