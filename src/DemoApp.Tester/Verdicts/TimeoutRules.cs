using DemoApp.Tester.Proxy;

namespace DemoApp.Tester.Verdicts;

/// <summary>The rules for which timeout the application has already.</summary>
internal sealed class TimeoutRules(Observation seen)
{
    /// <summary>A call that ends sooner has failed for another reason than a timeout.</summary>
    private static readonly TimeSpan MinTimeout = TimeSpan.FromMilliseconds(200);

    /// <summary>The clients whose settings are named wait at least 5 s by default, so a shorter timeout is the user's.</summary>
    private static readonly TimeSpan MaxOwnTimeout = TimeSpan.FromSeconds(4);

    /// <summary>From when a call could only time out. A client that waits for a new master gets no error either.</summary>
    private readonly TimeSpan? silentFrom = seen.Failover?.CausedAt
        ?? seen.Modes.Where(step => step.Mode is ProxyMode.Silent or ProxyMode.DeadConnections).Min(step => (TimeSpan?)step.At);

    /// <summary>Returns the time after which the application usually gave up; null if it shows no timeout of its own.</summary>
    public TimeSpan? Find()
    {
        var timeout = FindOnWire() ?? FindAbandonedRequest();
        return timeout < MaxOwnTimeout ? timeout : null;
    }

    private static TimeSpan? FindMedian(List<TimeSpan> waits) => waits is [] ? null : waits.Order().ElementAt(waits.Count / 2);

    /// <summary>Most clients close a silent connection when they give up. A worker closes too few to speak for the requests.</summary>
    private TimeSpan? FindOnWire()
    {
        var waits = seen.Exchanges.Where(exchange => exchange is { IsForwarded: false, IsEndedByClient: true, HungUpAt: null })
            .DistinctBy(exchange => exchange.Connection).Select(first => first.EndedAt!.Value - first.SentAt)
            .Where(wait => wait >= MinTimeout).ToList();
        var median = FindMedian(waits);
        var requests = seen.Requests.Count(request => request.StartedAt >= silentFrom && request.StartedAt + median < seen.FaultEndedAt);
        return requests > 0 && 2 * waits.Count > requests ? median : null;
    }

    /// <summary>Returns the usual wait of the requests that gave up while Redis could not answer them.</summary>
    private TimeSpan? FindAbandonedRequest() => FindMedian(
    [
        .. seen.Requests.Where(request => request.StartedAt >= seen.BeganAt && request.EndedAt < seen.FaultEndedAt)
            // While connections are refused, a short wait shows only a retry delay.
            .Where(request => request.StartedAt >= silentFrom || request.GetWait(seen.Now) > seen.Options.MaxWait)
            .Where(request => !request.Succeeded || !seen.Exchanges.Any(
                exchange => exchange.Succeeded && exchange.RepliedAt >= request.StartedAt && exchange.RepliedAt <= request.EndedAt))
            .Select(request => request.GetWait(seen.Now))
            .Where(wait => wait >= MinTimeout),
    ]);
}
