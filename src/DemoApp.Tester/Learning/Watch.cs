using DemoApp.Tester.ReadBack;
using DemoApp.Tester.Requests;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Learning;

/// <summary>
/// Decides when the application has been watched for long enough, and whether it gives a basis for a verdict. It first watches with
/// requests, and then without.
/// </summary>
/// <param name="servedAt">When every URL had served, and every declared worker had fetched.</param>
/// <param name="server">The server's name in messages.</param>
internal sealed class Watch(AppTestOptions options, TimeSpan servedAt, string server)
{
    /// <summary>This is no problem, and ends by itself, so no timeout applies to it.</summary>
    public const string StillWatching = "The application is still being watched.";

    private const string NoSteadyWork =
        "It has no lasting subscription, no blocking read, and no command that it sends steadily. Give it work, or a --url.";

    /// <summary>An application that keeps doing new things is watched for this many times <c>--learn</c>.</summary>
    public const int MaxRounds = 4;

    /// <summary>A steady command looks ended during a hiccup, so what was learned must stay the same for this long.</summary>
    private static readonly TimeSpan MinStableTime = TimeSpan.FromSeconds(0.5);

    private static readonly TimeSpan MinQuietTime = TimeSpan.FromSeconds(0.5);

    private (string Names, TimeSpan Since)? learned;
    private Baseline steady = new([], []);
    private TimeSpan? watchedFrom, pausedAt;

    /// <summary>Once <see cref="FindProblem"/> has returned null, it lacks only what <see cref="AddLedger"/> adds.</summary>
    public Baseline Baseline { get; private set; } = new([], []);

    public bool PausesRequests => pausedAt is not null;

    /// <summary>How long a request may take while Redis is healthy.</summary>
    public TimeSpan MaxRequestTime => new[] { options.Learn, options.MaxWait }.Max();

    private bool HasUrls => options.Requests.Urls.Count > 0;

    /// <summary>How long to wait for the next round of work that was seen once.</summary>
    private TimeSpan MaxSleep => 2 * options.Learn;

    /// <param name="exchanges">All since the application's start, in the order in which they were sent.</param>
    /// <returns>Why the watch must go on; null when it is complete.</returns>
    /// <exception cref="AppTestException">Watching for longer would not help.</exception>
    public string? FindProblem(IReadOnlyList<Exchange> exchanges, IReadOnlyList<RequestSample> requests, TimeSpan now)
    {
        var work = exchanges.Where(exchange => exchange.IsWork).ToList();
        if (!HasUrls && work.Count == 0)
        {
            return $"The application sent no command to {server}.";
        }
        if (work.Count > 0 && work.TrueForAll(exchange => exchange.Cluster > 0) && now - work[0].SentAt > options.Learn)
        {
            throw new AppTestException(
                "The application does not use the first cluster, which gets the faults. Let it prefer the first address of REDIS_URLS.");
        }

        var readyAt = HasUrls ? servedAt : new[] { servedAt, work[0].SentAt }.Max();
        var isOverdue = now - readyAt > MaxRounds * GetLength(requests);
        var consuming = work.FindAll(exchange => exchange.IsFetch || exchange.Activity.IsLasting);
        if (pausedAt is { } pause && !isOverdue && HasNewWork(consuming, pause))
        {
            // A worker has started only now, and has yet to show what it does with the requests' jobs.
            (pausedAt, watchedFrom) = (null, null);
        }
        if (pausedAt is null)
        {
            if (LearnSteadyWork(exchanges, requests, readyAt, now, isOverdue) is { } problem)
            {
                return problem;
            }
            watchedFrom ??= now - GetLength(requests);
            pausedAt = HasUrls ? now : null;
        }

        var quietFrom = RequestPause.FindQuietStart(requests, options.MaxWait);
        if (now - quietFrom < MinQuietTime)
        {
            return StillWatching;
        }
        var own = new OwnWork(steady, exchanges, watchedFrom!.Value, quietFrom, now, MaxSleep);
        if (own.IsUndecided && now - (pausedAt ?? watchedFrom) < MaxRounds * MaxSleep)
        {
            return StillWatching;
        }
        Baseline = own.Complete(requests);
        if (!isOverdue && AwaitsRareWork(now))
        {
            return StillWatching;
        }
        if (Baseline.Expectations is [] && !HasUrls)
        {
            return NoSteadyWork;
        }
        var firstUses = Baseline.Expectations.Select(expected => exchanges.First(expected.Matches).SentAt);
        Baseline = Baseline with { StartupTime = firstUses.Append(readyAt).Max() - exchanges[0].SentAt };
        return null;
    }

    /// <param name="probes">The requests that <see cref="Probes.Plan"/> asked for.</param>
    /// <exception cref="AppTestException">All probes of a URL have failed.</exception>
    public Baseline AddLedger(IReadOnlyList<Exchange> exchanges, IEnumerable<RequestSample> requests, List<RequestSample> probes) =>
        new Probes(options, Baseline, watchedFrom!.Value, [.. requests], probes, exchanges).Complete();

    /// <summary>Learns which keys keep their ids.</summary>
    /// <param name="learned">The result of <see cref="AddLedger"/>.</param>
    /// <param name="healthy">A reading of all ids so far.</param>
    public Baseline AddRetention(Baseline learned, IEnumerable<RequestSample> requests, Reading healthy) => learned with
    {
        Retention = Retention.Learn(healthy, [.. requests.Union(learned.ProbeRequests)], learned.Ledger, watchedFrom!.Value),
    };

    /// <returns>Why the requests must go on; null when the application has done the same for the length of <c>--learn</c>.</returns>
    private string? LearnSteadyWork(
        IReadOnlyList<Exchange> exchanges, IReadOnlyList<RequestSample> requests, TimeSpan readyAt, TimeSpan now, bool isOverdue)
    {
        var (work, from) = (exchanges.Where(exchange => exchange.IsWork).ToList(), now - GetLength(requests));
        if (FindFailedRequest(requests, from) is { } failed)
        {
            var outcome = failed.Succeeded ? $"it took {Wording.Format(failed.GetWait(now))}, more than --max-wait" : failed.Outcome;
            return Retry($"{failed.Url} fails without any fault: {outcome}.");
        }
        if (from < readyAt || (!isOverdue && HasNewWork(work, from)))
        {
            return StillWatching;
        }

        steady = Baseline.Learn(exchanges, requests, from, now);
        if (Refusals.FindAlwaysFailing(exchanges, now) is { } failing)
        {
            return Retry($"{failing.Activity} fails without any fault: {failing.Error ?? "the client gave up before the reply."}");
        }
        if (FindMissingEvidence(work) is { } missing)
        {
            return Retry(missing);
        }
        if (steady.Expectations is [] && !HasUrls)
        {
            steady = Baseline.Learn(exchanges, requests, readyAt, now);
        }
        else if (steady.Expectations is [] && steady.Urls.All(url => url.UsesRedis))
        {
            return NoSteadyWork;
        }
        return isOverdue || IsStable(now) ? null : StillWatching;

        string Retry(string problem) => isOverdue ? throw new AppTestException(problem) : problem;
    }

    /// <summary>A slow page is watched for longer, so that as many of its requests begin and end within the watch.</summary>
    private TimeSpan GetLength(IEnumerable<RequestSample> requests) => options.Learn + requests.GroupBy(request => request.Url)
        .Select(ofUrl => ofUrl.All(request => request.IsOpen) ? options.MaxWait : UrlBaseline.FindLatency(ofUrl)).DefaultIfEmpty().Max();

    private RequestSample? FindFailedRequest(IEnumerable<RequestSample> requests, TimeSpan from) => requests
        .Where(request => request.LastedUntil(from))
        .FirstOrDefault(request => request is { IsOpen: false, Succeeded: false } || request.StartedAt < from - MaxRequestTime);

    /// <summary>A worker beside a web server may start later than the URL serves, so anything new restarts the watch.</summary>
    private static bool HasNewWork(List<Exchange> work, TimeSpan from) => work
        .DistinctBy(exchange => exchange.Activity.Kind == ActivityKind.Command ? exchange.Activity with { Target = "" } : exchange.Activity)
        .Any(first => first.SentAt > from);

    private string? FindMissingEvidence(List<Exchange> work)
    {
        if (options.Requests.Urls.FirstOrDefault(url => steady.Urls.All(learnedUrl => learnedUrl.Url != url)) is { } silent)
        {
            return $"{silent} fails without any fault: no response.";
        }
        if (HasUrls && work.Count == 0 && steady.Expectations is [])
        {
            return $"{options.Requests.Urls[0]} serves, but sends no command to {server}. Use a URL that reads or writes a key.";
        }
        if (options.Requests.Urls.Any(options.Requests.HasToken) && !steady.Urls.Any(url => url.WritesTokens))
        {
            return $"The requests' {{id}} does not show in a write to {server} each time, so lost writes cannot be found. "
                + "Put {id} where the application stores it as text, or use {n}.";
        }
        return null;
    }

    private bool IsStable(TimeSpan now)
    {
        var urls = steady.Urls.Select(url => $"{url.Url} {url.UsesRedis}").Order(StringComparer.Ordinal);
        var names = string.Join('\n', steady.Expectations.Select(expected => expected.Name).Concat(urls).Order(StringComparer.Ordinal));
        if (names != learned?.Names)
        {
            learned = (names, now);
        }
        return now - learned.Value.Since >= MinStableTime;
    }

    /// <summary>A command that was seen only once or twice may belong to a timer.</summary>
    private bool AwaitsRareWork(TimeSpan now) => Baseline.Unlearned.GroupBy(exchange => exchange.Activity)
        .Any(work => !work.Key.IsLasting && new Rhythm(work).MayBePeriodic(MaxSleep, now));
}
