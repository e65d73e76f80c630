using DemoApp.Tester.Requests;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Learning;

/// <summary>
/// Learns which writes a request owes. An <c>{id}</c> shows whose a write is. Without one, timing has to show that, and the requests of
/// the watch overlap. Each URL therefore gets a few more requests, one at a time.
/// </summary>
internal sealed class Probes
{
    private const int PerUrl = 3;

    private readonly AppTestOptions options;
    private readonly Baseline baseline;
    private readonly TimeSpan from;
    private readonly List<Exchange> applied;
    private readonly List<RequestTrace> traces;

    /// <summary>What the application sent between the requests of the watch and the probes.</summary>
    private readonly List<Exchange> background;

    /// <param name="from">The start of the watch.</param>
    /// <param name="requests">All before the probes.</param>
    /// <param name="probes">Those that <see cref="Plan"/> asked for, each with a pause of <see cref="RequestPause.Aftermath"/>.</param>
    /// <param name="exchanges">All since the application's start, in the order in which they were sent.</param>
    /// <exception cref="AppTestException">All probes of a URL have failed.</exception>
    public Probes(
        AppTestOptions options, Baseline baseline, TimeSpan from, IReadOnlyList<RequestSample> requests, List<RequestSample> probes,
        IEnumerable<Exchange> exchanges)
    {
        if (probes.GroupBy(probe => probe.Url).FirstOrDefault(ofUrl => !ofUrl.Any(probe => probe.Succeeded)) is { } failed)
        {
            throw new AppTestException($"{failed.Key} fails without any fault: {failed.Last().Outcome}.");
        }
        (this.options, this.baseline, this.from) = (options, baseline, from);
        applied = [.. exchanges.Where(exchange => exchange is { WasApplied: true, Cluster: 0, IsToSentinel: false })];
        var (quietFrom, quietUntil) = (RequestPause.FindQuietStart(requests, options.MaxWait), probes.FirstOrDefault()?.StartedAt);
        background = applied.FindAll(exchange => exchange.SentAt >= quietFrom && exchange.SentAt < (quietUntil ?? TimeSpan.MaxValue));
        traces = [.. requests.Union(probes).Where(request => request.Succeeded).Select(request => Trace(request, probes))];
    }

    /// <summary>Returns the URL of each probe. An application whose requests write nothing needs none.</summary>
    public static IEnumerable<string> Plan(Baseline baseline)
    {
        var writes = baseline.WrittenKeys is not [] || baseline.Urls.Any(url => url.WritesTokens)
            || baseline.Expectations.Any(expected => expected.IsPrompted && RedisCommand.IsPublish(expected.Activity.Command));
        return writes ? baseline.Urls.SelectMany(url => Enumerable.Repeat(url.Url, PerUrl)) : [];
    }

    /// <summary>Returns the baseline with its ledger.</summary>
    public Baseline Complete()
    {
        if (baseline.Urls is [])
        {
            return baseline with { UnreadPushes = [.. FindUnreadPushes([])] };
        }
        List<LedgerEntry> entries = [];
        List<(Expectation, Excuse)> excused = [];
        List<(Expectation, BlindSpot)> unfollowed = [];
        foreach (var write in FindWrites())
        {
            if (RequestTrace.FindExcuseOfCommand(applied.First(write.Matches)) is { } excuse)
            {
                excused.Add((write, excuse));
                continue;
            }
            var ofWrite = Learn(write);
            entries.AddRange(ofWrite);
            excused.AddRange(ofWrite.Select(entry => entry.Excuse).OfType<Excuse>().Distinct().Select(reason => (write, reason)));
            if (ofWrite is [] || ofWrite.Exists(entry => entry is { IsFollowed: false, Excuse: null }))
            {
                unfollowed.Add((write, FindBlindSpot(write)));
            }
        }
        return baseline with
        {
            Ledger = new(entries, excused, unfollowed),
            ProbeRequests = [.. traces.Where(trace => trace.IsProbe).Select(trace => trace.Request)],
            Urls = [.. baseline.Urls.Select(url => url with { MayLoseTokens = HasOnlyExcusedTokens(url) })],
            UnreadPushes = [.. FindUnreadPushes(entries)],
        };
    }

    /// <summary>Returns why the requests may lose such commands; null if they caused none, or one that has no excuse.</summary>
    private static Excuse? FindExcuse(IEnumerable<RequestTrace> traces, Func<RequestTrace, Exchange, bool> isWanted)
    {
        var excuses = traces.SelectMany(trace => trace.Commands.Where(write => isWanted(trace, write)).Select(trace.FindExcuse)).ToList();
        return excuses.Contains(null) ? null : excuses.FirstOrDefault();
    }

    /// <summary>A write with the request's <c>{id}</c> belongs to it, whoever sends it and however late.</summary>
    private RequestTrace Trace(RequestSample request, List<RequestSample> probes)
    {
        var isProbe = probes.Contains(request);
        var nextAt = probes.Find(next => next.StartedAt > request.StartedAt)?.StartedAt;
        var until = new[] { request.EndedAt + RequestPause.Aftermath, nextAt }.Min();
        var commands = applied.FindAll(command => command.Tokens.Contains(request.Number) || FollowsProbe(command));
        var takes = applied.FindAll(take => take.Taken.Contains(request.Number));
        return new(request, commands, options.Requests.EffectiveMethod == HttpMethod.Get, isProbe)
        {
            TakenAt = takes.Min(take => take.EndedAt),
            HandOverAt = takes.Where(take => !take.IsFromWorker).Concat(commands.Where(HandsOver)).Min(command => command.EndedAt),
        };

        // A blocking read begins before the request whose job it gets.
        bool FollowsProbe(Exchange command) => isProbe && command is { Tokens: [], IsFromWorker: false }
            && (command.IsFetch ? command.LastedUntil(request.StartedAt) : command.SentAt >= request.StartedAt) && command.SentAt < until;
    }

    /// <summary>Whether the command has brought a job or a message to the application's own port, even one without an id.</summary>
    private bool HandsOver(Exchange command) => command switch
    {
        { Tokens: not [] } => false,
        { IsPublish: true, IsEmpty: false } =>
            baseline.Expectations.Any(expected => expected.Activity is { Kind: ActivityKind.Subscription, Worker: 0 }),
        _ => command.GotJob && IsWorkers(command),
    };

    private bool IsWorkers(Exchange fetch) => baseline.Workers.Any(worker => worker.IsSameJob(fetch));

    /// <summary>Returns each write since the start of the watch, also a rare one, but no worker's fetch.</summary>
    private List<Expectation> FindWrites()
    {
        var learned = baseline.Expectations.Where(expected => expected.Kind != ActivityKind.Delivery).ToList();
        var writes = applied.Where(exchange => exchange.SentAt >= from && (exchange.IsWrite || exchange.IsPublish))
            .Where(write => write.IsWork || options.Ignored.Any(write.Activity.HasName))
            .Where(write => write.IsPush || write.Tokens is not [] || !IsWorkers(write))
            .DistinctBy(write => write.Activity).ToList();
        var rare = writes.Where(write => !learned.Exists(expected => expected.Matches(write)));
        return [.. learned.Where(expected => writes.Exists(expected.Matches)), .. rare.Select(write => new Expectation(write.Activity))];
    }

    /// <summary>Returns an entry for each URL whose requests were seen to cause the write.</summary>
    private List<LedgerEntry> Learn(Expectation write)
    {
        var entries = traces.GroupBy(trace => trace.Request.Url).Where(ofUrl => ofUrl.Any(trace => trace.Commands.Exists(write.Matches)))
            .Select(ofUrl => Measure(write, [.. ofUrl])).ToList();
        return CanBeCounted(write, entries) ? entries : entries.ConvertAll(entry => entry with { Min = 0 });
    }

    private LedgerEntry Measure(Expectation write, List<RequestTrace> ofUrl)
    {
        var probes = ofUrl.FindAll(trace => trace.IsProbe);
        var owed = probes.Select(probe => probe.Commands.Where(write.Matches).Where(probe.AddsToTotal).Sum(exchange => exchange.Count));
        var caused = probes.Select(probe => probe.Commands.Where(write.Matches).Sum(exchange => exchange.Count));
        // A worker with a backlog has not reached the probes' jobs yet, so the first jobs stand in for them.
        var excuse = FindExcuse(probes, IsWrite) ?? FindExcuse(ofUrl.Take(PerUrl), IsWrite);
        return new(ofUrl[0].Request.Url, write, owed.DefaultIfEmpty().Min(), caused.DefaultIfEmpty().Max())
        {
            Excuse = excuse,
            Trail = excuse is null ? TokenTrail.Learn(write, ofUrl, from, traces[^1].Request.EndedAt!.Value) : null,
        };

        bool IsWrite(RequestTrace trace, Exchange exchange) => write.Matches(exchange);
    }

    /// <summary>A total shows nothing if a timer or a worker adds to it, or if it fell short while Redis was healthy.</summary>
    private bool CanBeCounted(Expectation write, List<LedgerEntry> entries)
    {
        var requests = traces.Select(trace => trace.Request).Where(request => request.StartedAt >= from).ToList();
        var owed = entries.Sum(entry => entry.Min * requests.Count(request => request.Url == entry.Url));
        var written = applied.Where(exchange => write.Matches(exchange) && exchange.SentAt >= requests[0].StartedAt - WireLog.Resolution);
        return !IsBackground(write) && written.Sum(exchange => exchange.Count) >= owed;
    }

    private bool IsBackground(Expectation write) => write.IsOwn || background.Exists(write.Matches);

    private BlindSpot FindBlindSpot(Expectation write)
    {
        if (RedisCommand.NamesStreamEntries(write.Activity.Command))
        {
            return BlindSpot.StreamEntries;
        }
        if (write.Activity.Worker > 0)
        {
            return BlindSpot.Worker;
        }
        if (traces.Exists(trace => trace.Commands.Exists(command => write.Matches(command) && trace.MayBeWorkers(command))))
        {
            return BlindSpot.SharedPort;
        }
        return IsBackground(write) ? BlindSpot.Background : BlindSpot.Irregular;
    }

    private bool HasOnlyExcusedTokens(UrlBaseline url)
    {
        var probes = traces.Where(trace => trace.IsProbe && trace.Request.Url == url.Url);
        return FindExcuse(probes, (probe, write) => probe.HasToken(write)) is not null;
    }

    /// <summary>Beside a worker that takes jobs, a push that no request makes is more likely that worker's result or bookkeeping.</summary>
    private IEnumerable<Exchange> FindUnreadPushes(List<LedgerEntry> entries)
    {
        var pushes = baseline.UnreadPushes;
        if (!applied.Exists(fetch => fetch.GotJob && pushes.All(push => push.Activity != fetch.Activity)))
        {
            return pushes;
        }
        var own = entries.FindAll(entry => entry is { Min: > 0 } or { Trail.IsSurelyOwn: true });
        return pushes.Where(push => own.Exists(entry => entry.Write.Matches(push)));
    }
}
