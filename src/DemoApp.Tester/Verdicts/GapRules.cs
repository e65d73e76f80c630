using DemoApp.Tester.Learning;

namespace DemoApp.Tester.Verdicts;

/// <summary>The rules for when the evidence is not enough for a pass.</summary>
internal sealed class GapRules(Observation seen)
{
    private const int MaxNamed = 3;

    public static IEnumerable<Doubt> FindUrlsWithoutRedis(Baseline baseline) => baseline.Urls.Where(url => !url.UsesRedis)
        .Select(url => new Doubt(
            $"{url.Url} is served without Redis.",
            "Use a URL that needs Redis for each request; {n} in --url or --data is a counter that defeats a cache. "
            + "If it writes later, in batches, put {id} into the request. A worker needs no --url."));

    /// <param name="afterBacklog">The work that is late, perhaps only because a worker's backlog has ended.</param>
    public IEnumerable<Remark> Find(IReadOnlyList<Recovery> afterBacklog)
    {
        foreach (var doubt in FindUrlsWithoutRedis(seen.Baseline))
        {
            yield return doubt;
        }
        if (seen.Options.IsMaxWaitGiven && new WaitRules(seen).IsUnmeasured)
        {
            yield return new Doubt(
                "--max-wait was not checked, because the connections to Redis do not show how long this client's calls waited.",
                "Add a --url that calls Redis, so that the test can time its requests. Without --max-wait, it judges the rest.");
        }
        foreach (var url in seen.Baseline.Urls)
        {
            if (new StatusRules(seen, url).IsRateLimited)
            {
                yield return new Doubt(
                    $"{url.Url} answers 429, so the test cannot tell whether it is back.",
                    "Its rate limit must allow five requests a second.");
            }
            if (!url.WritesTokens && seen.Options.Requests.HasToken(url.Url))
            {
                yield return new Doubt(
                    $"The {{id}} of {url.Url} does not show in a write each time, so its lost writes cannot be found.",
                    "Put {id} where the application stores it as text, or use {n}.");
            }
        }
        if ((FindPossibleWorkers() ?? new JobRules(seen).DescribeUnread()) is { } missingWorker)
        {
            yield return missingWorker;
        }
        if (afterBacklog is not [])
        {
            var names = Wording.Join([.. afterBacklog.Select(recovery => recovery.Expectation!.Name)], MaxNamed);
            yield return new Doubt(
                $"The worker's backlog ended during the test, which may be why {names} paused.",
                "Start with an empty queue, or raise --learn until the backlog is worked off.");
        }
    }

    /// <summary>A long pause in the watch extends the limits. If it came only once, it may have been a stall or an error.</summary>
    public Doubt? FindUnusualAllowance()
    {
        var unusual = seen.Baseline.Expectations.Where(expected => expected.UsualInterval < expected.Interval).ToList();
        if (unusual is [])
        {
            return null;
        }
        var usual = unusual.Select(expected => expected with { Interval = expected.UsualInterval });
        var status = new RecoveryStatus(seen with { Baseline = seen.Baseline with { Expectations = [.. usual] } });
        var late = status.Recoveries.Concat(status.Readers.Select(queue => queue.Recovery)).Where(recovery => recovery.IsLate);
        if (unusual.Find(expected => late.Any(recovery => recovery.Expectation?.Activity == expected.Activity)) is not { } work)
        {
            return null;
        }
        return new(
            $"{work.Name} paused once for {Wording.Format(work.Interval)} before the fault, and is back in time only if that is usual.",
            "Run it again when the machine is less busy. If such pauses are usual, raise --learn until it includes two of them.");
    }

    private Doubt? FindPossibleWorkers()
    {
        var unlearned = seen.Baseline.FindUnlearned(seen.Exchanges.Where(exchange => exchange.SentAt >= seen.BeganAt));
        if (seen.Baseline.WithPossibleWorkers(unlearned).PossibleWorkers is not [_, ..] readers)
        {
            return null;
        }
        var names = Wording.Join([.. readers.Select(reader => $"{reader}")], MaxNamed);
        return seen.Options.Workers is []
            ? new($"{names} may be a worker, and was too rare or too late to be judged.", "Start it with --worker, or raise --learn.")
            : new($"A worker sent {names} too rarely to be judged.", "Set --learn to its polling interval, or to the length of a job.");
    }
}
