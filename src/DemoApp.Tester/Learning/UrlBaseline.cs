using DemoApp.Tester.Requests;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Learning;

/// <summary>What one URL does while Redis is healthy.</summary>
/// <param name="Statuses">The statuses that it answered with.</param>
internal sealed record UrlBaseline(string Url, IReadOnlyList<int> Statuses)
{
    /// <summary>The limits have room for a page that is faster than this.</summary>
    private static readonly TimeSpan MinLatency = TimeSpan.FromSeconds(0.5);

    /// <summary>Whether most of its requests cause a command, be it only PING.</summary>
    public bool UsesRedis { get; init; } = true;

    public bool OnlyPings { get; init; }

    /// <summary>Whether the <c>{id}</c> of every request is in a write.</summary>
    public bool WritesTokens { get; init; }

    /// <summary>Whether its <c>{id}</c> comes back out of Redis, in a job or a message.</summary>
    public bool IsDelivered { get; init; }

    /// <summary>Whether each <c>{id}</c> is written only to a key of its own, after a read of that key, as a cache does.</summary>
    public bool ReadsBeforeWriting { get; init; }

    /// <summary>How long a slow page takes while Redis is healthy; zero for a fast one.</summary>
    public TimeSpan Latency { get; init; }

    /// <summary>The first write that each request causes exactly once, to a key that it does not read; null if there is none.</summary>
    public Expectation? CountedWrite { get; init; }

    /// <summary>The first such write to a key that the request also reads, as a cache does; null if there is none.</summary>
    public Expectation? WriteAfterRead { get; init; }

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
    public static UrlBaseline Learn(List<RequestSample> requests, List<Exchange> exchanges, List<Expectation> expectations)
    {
        var served = requests.FindAll(request => request.Succeeded);
        var commands = exchanges.FindAll(exchange => exchange.Activity is { Kind: ActivityKind.Command, Worker: 0 });
        var sendsCommands = MostCause(served, commands);
        var pings = MostCause(served, exchanges.FindAll(exchange => exchange.Activity.Command is "PING"));
        var tokens = exchanges.SelectMany(exchange => exchange.Tokens).ToHashSet();
        var watched = exchanges.FindAll(exchange => exchange.SentAt >= requests[0].StartedAt && !exchange.IsFromWorker);
        // A worker's commands may follow each request too, but later and less closely than the request's own.
        var writes = expectations.Where(expected => IsWrittenOnce(requests, watched.FindAll(expected.Matches)))
            .OrderByDescending(expected => CountCauses(requests, watched.FindAll(expected.Matches)))
            .ThenBy(expected => watched.FindIndex(expected.Matches))
            .ToList();
        return new(served[0].Url, [.. served.Select(request => request.Status!.Value).Distinct().Order()])
        {
            UsesRedis = sendsCommands || pings,
            OnlyPings = pings && !sendsCommands,
            Latency = FindLatency(served),
            ReadsBeforeWriting = served.TrueForAll(request => ReadsFirst(request, exchanges)),
            // The writes of the latest requests may still be in a queue of the application's.
            WritesTokens = served.Take((served.Count + 1) / 2).All(request => tokens.Contains(request.Number)),
            CountedWrite = writes.Find(write => !IsAlsoRead(write, requests, watched)),
            WriteAfterRead = writes.Find(write => IsAlsoRead(write, requests, watched)),
        };
    }

    private static bool ReadsFirst(RequestSample request, List<Exchange> exchanges)
    {
        var reads = exchanges.FindAll(read => read is { IsWrite: false, IsWork: true, Tokens: [] } && IsCausedBy(read, request));
        return exchanges.Where(write => write.Tokens.Contains(request.Number)).All(write =>
            write.Activity.Target.Contains('*', StringComparison.Ordinal)
            && reads.Exists(read => read.Activity.Target == write.Activity.Target && read.SentAt <= write.SentAt));
    }

    private static bool IsWrittenOnce(List<RequestSample> requests, List<Exchange> writes) =>
        writes.TrueForAll(write => write is { IsWrite: true, Queues: [] })
        && Math.Abs(writes.Sum(write => write.Count) - requests.Count) <= 1
        && MostCause(requests, writes);

    private static bool IsAlsoRead(Expectation write, List<RequestSample> requests, List<Exchange> exchanges) => MostCause(
        requests, exchanges.FindAll(read => read is { IsWrite: false, IsWork: true } && read.Activity.Target == write.Activity.Target));

    private static bool MostCause(List<RequestSample> requests, List<Exchange> exchanges) =>
        2 * CountCauses(requests, exchanges) >= requests.Count;

    private static int CountCauses(List<RequestSample> requests, List<Exchange> exchanges) =>
        requests.Count(request => exchanges.Exists(exchange => IsCausedBy(exchange, request)));

    /// <summary>A command that follows the response at once is still the request's.</summary>
    private static bool IsCausedBy(Exchange exchange, RequestSample request) =>
        exchange.SentAt >= request.StartedAt - WireLog.Resolution && exchange.SentAt <= request.EndedAt + Rhythm.Burst;
}
