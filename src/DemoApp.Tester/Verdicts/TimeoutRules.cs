using DemoApp.Tester.Proxy;
using DemoApp.Tester.Requests;
using static DemoApp.Tester.Wording;

namespace DemoApp.Tester.Verdicts;

/// <summary>The rules for which timeout the application has already, and which one would fit <c>--max-wait</c>.</summary>
internal sealed class TimeoutRules(Observation seen)
{
    /// <summary>The share of <c>--max-wait</c> that a request's timeouts may take together.</summary>
    private const double Budget = 0.75;

    /// <summary>A call that ends sooner has failed for another reason than a timeout.</summary>
    private static readonly TimeSpan MinTimeout = TimeSpan.FromMilliseconds(200);

    /// <summary>The timeout that the libraries' settings name.</summary>
    private static readonly TimeSpan UsualTimeout = TimeSpan.FromSeconds(1);

    private readonly RequestSample? longest = new WaitRules(seen).LongestRequest;

    /// <summary>From when a call could only time out. A client that waits for a new master gets no error either.</summary>
    private readonly TimeSpan? silentFrom = seen.Failover?.CausedAt
        ?? seen.Modes.Where(step => step.Mode is ProxyMode.Silent or ProxyMode.DeadConnections).Min(step => (TimeSpan?)step.At);

    public bool HasTimeout => FindOnWire() is not null || FindAbandonedRequest() is not null;

    private int Calls => seen.Baseline.Urls.FirstOrDefault(url => url.Url == longest?.Url)?.Calls ?? 1;

    /// <summary>Says why a request waited too long in spite of its timeout; null if it has none, or simply a long one.</summary>
    public string? Explain()
    {
        var abandoned = FindAbandonedRequest();
        var timeout = FindOnWire() ?? (abandoned > seen.Options.MaxWait ? abandoned / Calls : null);
        if (timeout is not { } each || longest is null)
        {
            return abandoned is { } wait
                ? $"A timeout acts already: one request ended after {Format(wait)}. Look for requests that queue behind each other." : null;
        }
        if (each > seen.Options.MaxWait && each > 1.2 * UsualTimeout)
        {
            return null;
        }

        // The database's return may have cut the longest request short.
        var waited = (int)Math.Round(longest.GetWait(seen.Now) / each);
        var calls = longest.EndedAt < seen.FaultEndedAt ? waited : Math.Max(waited, Calls);
        if (calls > Calls)
        {
            return $"A timeout of {Format(each)} acts already, but a request of {Count(Calls, "call")} waited {calls} times as long. "
                + "Turn the client's retries off, and look for requests that queue behind each other.";
        }
        var fit = Fit(calls);
        var remedy = fit >= seen.Library.MinTimeout && fit < each ? $"Use a timeout of {FormatFit(fit)}" : "No shorter timeout will do";
        return $"A timeout acts already: a request makes {Count(calls, "call")} of {Format(each)} each. {remedy}"
            + (calls > 1 ? ". A request could also leave Redis alone after its first error." : ".");
    }

    /// <summary>Corrects the libraries' usual timeout where the request's calls or <c>--max-wait</c> need a shorter one.</summary>
    public string? DescribeShorterTimeout() => (Fit(Calls), Calls) switch
    {
        var (fit, _) when fit >= UsualTimeout || fit < seen.Library.MinTimeout => null,
        (var fit, 1) => $"For this --max-wait, shorten the timeout to {FormatFit(fit)}.",
        var (fit, calls) => $"A request makes {calls} calls. If it goes on after an error, shorten the timeout to {FormatFit(fit)}.",
    };

    private static string FormatFit(TimeSpan fit) => $"{(int)fit.TotalMilliseconds} ms";

    private TimeSpan Fit(int calls) => TimeSpan.FromMilliseconds(50 * (int)(Budget * seen.Options.MaxWait.TotalMilliseconds / calls / 50));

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
