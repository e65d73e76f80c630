using DemoApp.Tester.Requests;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Learning;

/// <summary>Decides when the application has been watched for long enough, and whether it gives a basis for a verdict.</summary>
/// <param name="servedAt">When every URL had served.</param>
/// <param name="server">The server's name in messages.</param>
internal sealed class Watch(AppTestOptions options, TimeSpan servedAt, string server)
{
    private const string StillWatching = "The application was still being watched. --start-timeout must be longer than --learn.";

    /// <summary>An application that keeps doing new things is watched for this many times <c>--learn</c>.</summary>
    private const int MaxRounds = 4;

    /// <summary>A steady command looks ended during a hiccup, so what was learned must stay the same for this long.</summary>
    private static readonly TimeSpan MinStableTime = TimeSpan.FromSeconds(0.5);

    private (string Names, TimeSpan Since)? learned;

    /// <summary>It is complete once <see cref="FindProblem"/> has returned null.</summary>
    public Baseline Baseline { get; private set; } = new([], []);

    private bool HasUrls => options.Requests.Urls.Count > 0;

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

        var readyAt = HasUrls ? servedAt : work[0].SentAt;
        var from = now - options.Learn;
        var isOverdue = now - readyAt > MaxRounds * options.Learn;
        if (FindFailedRequest(requests, from) is { } failed)
        {
            return Retry($"{failed.Url} fails without any fault: {failed.Outcome}.");
        }
        if (from < readyAt || (!isOverdue && HasNewWork(work, from)))
        {
            return StillWatching;
        }

        Baseline = Baseline.Learn(exchanges, requests, from, now);
        if (Baseline.Expectations is [] && !HasUrls)
        {
            Baseline = Baseline.Learn(exchanges, requests, readyAt, now);
        }
        if (Refusals.FindAlwaysFailing(exchanges, now) is { } failing)
        {
            return Retry($"{failing.Activity} fails without any fault: {failing.Error ?? "the client gave up before the reply."}");
        }
        if (FindMissingEvidence(work) is { } missing)
        {
            return Retry(missing);
        }
        if (!isOverdue && (!IsStable(now) || AwaitsRareWork(now)))
        {
            return StillWatching;
        }
        if (Baseline.Expectations is [] && Baseline.Urls.All(url => url.UsesRedis))
        {
            return "It has no lasting subscription, no blocking read, and no command that it sends steadily. Give it work, or a --url.";
        }
        var firstUses = Baseline.Expectations.Select(expected => exchanges.First(expected.Matches).SentAt);
        Baseline = Baseline with { StartupTime = firstUses.Append(readyAt).Max() - exchanges[0].SentAt };
        return null;

        string Retry(string problem) => isOverdue ? throw new AppTestException(problem) : problem;
    }

    private RequestSample? FindFailedRequest(IEnumerable<RequestSample> requests, TimeSpan from) => requests
        .Where(request => request.LastedUntil(from))
        .FirstOrDefault(request => request is { IsOpen: false, Succeeded: false } || request.StartedAt < from - options.Learn);

    /// <summary>A worker beside a web server may start later than the URL serves, so anything new restarts the watch.</summary>
    private static bool HasNewWork(List<Exchange> work, TimeSpan from) => work
        .DistinctBy(exchange => exchange.Activity.Kind == ActivityKind.Command ? exchange.Activity with { Target = "" } : exchange.Activity)
        .Any(first => first.SentAt > from);

    private string? FindMissingEvidence(List<Exchange> work)
    {
        if (options.Requests.Urls.FirstOrDefault(url => Baseline.Urls.All(learnedUrl => learnedUrl.Url != url)) is { } silent)
        {
            return $"{silent} fails without any fault: no response.";
        }
        if (HasUrls && work.Count == 0 && Baseline.Expectations is [])
        {
            return $"{options.Requests.Urls[0]} serves, but sends no command to {server}. Use a URL that reads or writes a key.";
        }
        if (options.Requests.Urls.Any(options.Requests.HasToken) && !Baseline.Urls.Any(url => url.WritesTokens))
        {
            return $"The requests' {{id}} does not show in a write to {server} each time, so lost writes cannot be found. "
                + "Put {id} where the application stores it as text, or use {n}.";
        }
        return null;
    }

    private bool IsStable(TimeSpan now)
    {
        var urls = Baseline.Urls.Select(url => $"{url.Url} {url.UsesRedis}").Order(StringComparer.Ordinal);
        var names = string.Join('\n', Baseline.Expectations.Select(expected => expected.Name).Concat(urls));
        if (names != learned?.Names)
        {
            learned = (names, now);
        }
        return now - learned.Value.Since >= MinStableTime;
    }

    /// <summary>A command that was seen only once or twice may belong to a worker that polls.</summary>
    private bool AwaitsRareWork(TimeSpan now) => Baseline.Unlearned.GroupBy(exchange => exchange.Activity)
        .Any(work => !work.Key.IsLasting && new Rhythm(work).MayBePeriodic(2 * options.Learn, now));
}
