using DemoApp.Tester.Requests;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Learning;

/// <summary>What one URL does while Redis is healthy.</summary>
/// <param name="Statuses">The statuses that it answered with.</param>
internal sealed record UrlBaseline(string Url, IReadOnlyList<int> Statuses)
{
    /// <summary>The limits have room for a page that is faster than this.</summary>
    private static readonly TimeSpan MinLatency = TimeSpan.FromSeconds(0.5);

    /// <summary>Whether most of its requests cause a command, be it only PING or a later write of their <c>{id}</c>.</summary>
    public bool UsesRedis { get; init; } = true;

    public bool OnlyPings { get; init; }

    /// <summary>Whether the <c>{id}</c> of every request is in a write.</summary>
    public bool WritesTokens { get; init; }

    /// <summary>Whether its <c>{id}</c> comes back out of Redis, in a job or a message.</summary>
    public bool IsDelivered { get; init; }

    /// <summary>Whether its <c>{id}</c> is only in writes that a request may lose, such as a cache's fill.</summary>
    public bool MayLoseTokens { get; init; }

    /// <summary>How long a slow page takes while Redis is healthy; zero for a fast one.</summary>
    public TimeSpan Latency { get; init; }

    public string StatusText => string.Join(" or ", Statuses);

    public bool IsServed(RequestSample request) => request.Status is { } status && Statuses.Contains(status);

    public bool IsAccepted(RequestSample request) => IsServed(request) || request.Status is >= 200 and < 300;

    /// <summary>Returns the time of a slow page's fastest response, so that a hiccup does not count.</summary>
    public static TimeSpan FindLatency(IEnumerable<RequestSample> requests)
    {
        var fastest = requests.Where(request => request.Succeeded).Min(request => request.EndedAt - request.StartedAt);
        return fastest >= MinLatency ? fastest.Value : TimeSpan.Zero;
    }

    /// <param name="requests">The URL's requests in the watch. At least one has succeeded.</param>
    /// <param name="exchanges">What got no error, in the order in which it was sent.</param>
    public static UrlBaseline Learn(List<RequestSample> requests, List<Exchange> exchanges)
    {
        var served = requests.FindAll(request => request.Succeeded);
        // A service that may lose its messages has to ignore their PUBLISH, and its subscriptions can still be judged.
        var commands = exchanges.FindAll(sent => !sent.IsFromWorker && (sent.Activity.Kind == ActivityKind.Command || sent.IsPublish));
        var sendsCommands = MostCause(served, commands);
        var pings = MostCause(served, exchanges.FindAll(exchange => exchange.Activity.Command is "PING"));
        var tokens = exchanges.SelectMany(exchange => exchange.Tokens).ToHashSet();
        // The writes of the latest requests may still be in a queue of the application's.
        var writesTokens = served.Take((served.Count + 1) / 2).All(request => tokens.Contains(request.Number));
        return new(served[0].Url, [.. served.Select(request => request.Status!.Value).Distinct().Order()])
        {
            UsesRedis = sendsCommands || pings || writesTokens,
            OnlyPings = pings && !sendsCommands && !writesTokens,
            Latency = FindLatency(served),
            WritesTokens = writesTokens,
        };
    }

    private static bool MostCause(List<RequestSample> requests, List<Exchange> exchanges) =>
        2 * requests.Count(request => exchanges.Exists(exchange => IsCausedBy(exchange, request))) >= requests.Count;

    /// <summary>A command that follows the response at once is still the request's.</summary>
    private static bool IsCausedBy(Exchange exchange, RequestSample request) =>
        exchange.SentAt >= request.StartedAt - WireLog.Resolution && exchange.SentAt <= request.EndedAt + Rhythm.Burst;
}
