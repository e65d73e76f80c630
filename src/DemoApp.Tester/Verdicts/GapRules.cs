using DemoApp.Tester.Learning;

namespace DemoApp.Tester.Verdicts;

/// <summary>The rules for when the evidence is not enough for a pass. Each sentence says how to provide it.</summary>
internal sealed class GapRules(Observation seen)
{
    private const int MaxNamed = 3;

    public static IEnumerable<string> FindUrlsWithoutRedis(Baseline baseline) => baseline.Urls.Where(url => !url.UsesRedis)
        .Select(url => $"{url.Url} is served without Redis. Use a URL that needs Redis for each request; "
            + "{n} in --url or --data is a counter that defeats a cache. A worker needs no --url.");

    /// <param name="afterBacklog">The work that is late, perhaps only because a worker's backlog has ended.</param>
    public IEnumerable<string> Find(IReadOnlyList<Recovery> afterBacklog)
    {
        foreach (var gap in FindUrlsWithoutRedis(seen.Baseline))
        {
            yield return gap;
        }
        if (seen.Options.IsMaxWaitGiven && new WaitRules(seen).IsUnmeasured)
        {
            yield return "--max-wait was not checked, because the connections to Redis do not show how long this client's calls waited. "
                + "Add a --url that calls Redis, so that the test can time its requests. Without --max-wait, it judges the rest.";
        }
        foreach (var url in seen.Baseline.Urls)
        {
            if (new StatusRules(seen, url).IsRateLimited)
            {
                yield return $"{url.Url} answers 429, so the test cannot tell whether it is back. "
                    + "Its rate limit must allow five requests a second.";
            }
            if (!url.WritesTokens && seen.Options.Requests.HasToken(url.Url))
            {
                yield return $"The {{id}} of {url.Url} does not show in a write each time, so its lost writes cannot be found. "
                    + "Put {id} where the application stores it as text, or use {n}.";
            }
        }
        var unlearned = seen.Baseline.FindUnlearned(seen.Exchanges.Where(exchange => exchange.SentAt >= seen.BeganAt));
        if (seen.Baseline.WithPossibleWorkers(unlearned).PossibleWorkers is [_, ..] readers)
        {
            var names = Wording.Join([.. readers.Select(reader => $"{reader}")], MaxNamed);
            yield return seen.Options.Workers is []
                ? $"{names} may be a worker, and was too rare or too late to be judged. Start it with --worker, or raise --learn."
                : $"A worker sent {names} too rarely to be judged. Set --learn to its polling interval, or to the length of a job.";
        }
        else if (seen.Options.Workers is not [] && new JobRules(seen).DescribeUnread() is { } unread)
        {
            yield return $"{unread} Let the worker read that queue, or add --ignore '{seen.Baseline.UnreadPushes[0]}'.";
        }
        if (afterBacklog is not [])
        {
            var names = Wording.Join([.. afterBacklog.Select(recovery => recovery.Expectation!.Name)], MaxNamed);
            yield return $"The worker's backlog ended during the test, which may be why {names} paused. "
                + "Start with an empty queue, or raise --learn until the backlog is worked off.";
        }
    }
}
