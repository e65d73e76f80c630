using DemoApp.Tester.Requests;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Learning;

/// <summary>What the application does while Redis is healthy.</summary>
internal sealed record Baseline(IReadOnlyList<Expectation> Expectations, IReadOnlyList<UrlBaseline> Urls)
{
    /// <summary>How long the application took from its first connection until it did all of this.</summary>
    public TimeSpan StartupTime { get; init; }

    /// <summary>For each command, the most writes that carried one request's <c>{id}</c>.</summary>
    public IReadOnlyDictionary<string, int> WritesPerToken { get; init; } = new Dictionary<string, int>();

    /// <summary>The work since the application's start that no expectation stands for.</summary>
    public IReadOnlyList<Exchange> Unlearned { get; init; } = [];

    /// <summary>Learns from the watch between <paramref name="from"/> and <paramref name="now"/>, and rare work also from before.</summary>
    /// <param name="exchanges">All since the application's start, in the order in which they were sent.</param>
    public static Baseline Learn(IReadOnlyList<Exchange> exchanges, IEnumerable<RequestSample> requests, TimeSpan from, TimeSpan now)
    {
        var applied = exchanges.Where(exchange => exchange is { WasApplied: true, Cluster: 0 }).ToList();
        var expectations = new WorkRules(from, now).Learn(applied.FindAll(exchange => exchange.IsWork));
        var watched = applied.FindAll(exchange => exchange.LastedUntil(from));
        var urls = requests.Where(request => request.StartedAt >= from).GroupBy(request => request.Url)
            .Where(byUrl => byUrl.Any(request => request.Succeeded))
            .Select(byUrl => UrlBaseline.Learn([.. byUrl], watched, expectations))
            .ToList();
        if (urls.Exists(url => url.OnlyPings))
        {
            expectations.Add(new(new(ActivityKind.Housekeeping, "PING", "")));
        }

        var sorted = expectations.OrderBy(expected => expected.Kind).ThenBy(expected => expected.Name, StringComparer.Ordinal);
        var baseline = new Baseline([.. sorted], urls);
        return baseline with
        {
            Unlearned = [.. baseline.FindUnlearned(exchanges)],
            WritesPerToken = CountTokenWrites(applied).GroupBy(count => count.Key.Command, count => count.Value)
                .ToDictionary(byCommand => byCommand.Key, byCommand => byCommand.Max()),
        };
    }

    public static IEnumerable<KeyValuePair<(long Token, string Command), int>> CountTokenWrites(IEnumerable<Exchange> exchanges) =>
        exchanges.Where(exchange => exchange.WasApplied)
            .SelectMany(write => write.Tokens.Select(token => (Token: token, write.Activity.Command)))
            .CountBy(write => write);

    public IEnumerable<Exchange> FindUnlearned(IEnumerable<Exchange> exchanges) => exchanges.Where(exchange =>
        exchange is { IsWork: true, Cluster: 0 } && !Refusals.IsRefused(exchange)
        && !Expectations.Any(expected => expected.Matches(exchange)));

    /// <summary>
    /// Returns what to expect of a new process. Names often contain a process's random id, so only their first word counts.
    /// </summary>
    public Baseline ForNewProcess() => this with
    {
        Expectations =
        [
            .. Expectations.GroupBy(expected => expected.Activity with { Target = GetFirstWord(expected.Activity.Target) })
                .Select(byWord => byWord.First() with
                {
                    Activity = byWord.Key,
                    IsPrefix = true,
                    Except = [],
                    Count = byWord.Sum(expected => expected.Count),
                    Interval = byWord.Max(expected => expected.Interval),
                }),
        ],
    };

    private static string GetFirstWord(string name) => string.Concat(name.TakeWhile(char.IsLetter));
}
