using DemoApp.Tester.Learning;
using DemoApp.Tester.ReadBack;
using DemoApp.Tester.Requests;
using DemoApp.Tester.Verdicts;
using DemoApp.Tester.Wire;
using Xunit;

namespace DemoApp.Tester.Tests;

/// <summary>Which writes a request owes, and which queue a worker reads, in cases that the generated services do not have.</summary>
public sealed class ProbesTests
{
    private const string Url = "http://app/orders";

    /// <summary>
    /// A command that ends in ! has the request's id, and one that ends in ? gets an empty reply. One that begins with ~ comes 0.8 s after
    /// the response. A script names its writes, as in DEL+HSET.
    /// </summary>
    [Theory]
    [InlineData("POST", "SETNX lock, SET order, DEL+ lock", "SET order")]
    [InlineData("POST", "SETNX order, DEL+HSET order", "SETNX order, script 0 order")]
    [InlineData("POST", "SETNX order, DEL+ order?", "SETNX order, script 0 order")]
    [InlineData("POST", "SETNX order!, ~DEL order!", "SETNX order, DEL order")]
    [InlineData("POST", "SETNX order, SET order", "SETNX order, SET order")]
    [InlineData("POST", "GET order?, SET order, DEL page", "SET order, DEL page")]
    [InlineData("POST", "LPUSH feed, LTRIM feed, PEXPIRE+ feed", "LPUSH feed")]
    [InlineData("POST", "SET order!, ~SET copy!, ~INCR late", "SET order, SET copy")]
    [InlineData("POST", "PUBLISH news", "PUBLISH news")]
    [InlineData("GET", "GET page?, SETNX lock, SET page, SADD tags!", "")]
    [InlineData("GET", "GET page?, SET page, HSET+HINCRBY stats", "script 0 stats")]
    [InlineData("GET", "SET seen, GET page?, SET page", "SET seen")]
    [InlineData("GET", "GET visits, SET visits", "SET visits")]
    [InlineData("GET", "GET blocked?, SET order", "SET order")]
    [InlineData("GET", "SETNX order", "SETNX order")]
    [InlineData("GET", "GET visits?, INCR visits", "INCR visits")]
    [InlineData("GET", "LLEN jobs?, LPUSH jobs, SET order", "LPUSH jobs, SET order")]
    public void Request_OwesItsWrites_ButNoLockTrimOrFill(string method, string commands, string owed)
    {
        var entries = Learn(method, _ => commands).Entries;

        Assert.Equal(owed, string.Join(", ", entries.Where(entry => entry.IsFollowed).Select(entry => entry.Write.Name)));
    }

    [Theory]
    [InlineData("SET seen")]
    [InlineData("SET seen!")]
    public void Write_ThatOnlyAnIdleServiceMakesEachTime_IsNotOwed_AndIsNamed(string write)
    {
        var ledger = Learn("POST", number => number % 3 == 0 && number < 15 ? "SET order" : $"SET order, {write}");

        Assert.Equal("SET order", Assert.Single(ledger.Entries, entry => entry.IsFollowed).Write.Name);
        Assert.Equal([("SET seen", BlindSpot.Irregular)], ledger.Unfollowed.Select(write => (write.Write.Name, write.Reason)));
    }

    [Fact]
    public void Acknowledgement_OfAStreamsEntry_IsNotToldToCarryAnId()
    {
        var ledger = Learn("POST", number => number % 2 == 0 ? "SET order" : "SET order, XACK jobs");
        var baseline = new Baseline([], [new(Url, [200])]) { Ledger = ledger };
        var seen = new Observation(Scenario.All[0], new(["app"]), baseline, default, default, default, [], []);

        Assert.Equal(
            "Not checked: XACK jobs, which names a stream's entries, and cannot carry the {id}. "
            + "That can hide the lost writes of up to 0 requests.\nIf it matters, look for pending entries with --check and XPENDING.",
            new CoverageRules(new(seen)).Describe().Last().Text);
    }

    /// <summary>One write of the watch leaves out the id of the request before it.</summary>
    [Theory]
    [InlineData(0.02, false)]
    [InlineData(0.3, true)]
    public void Key_ThatLosesAnIdWhileHealthy_StillKeepsIds_OnlyIfTheTwoRequestsOverlapped(double latency, bool keepsIds)
    {
        var (requests, log, cart) = (CreateRequests(latency), new PlacementLog(), new HashSet<long>());
        foreach (var request in requests)
        {
            cart.Add(request.Number);
            cart.RemoveWhere(id => id == 6 && request.Number > 6);
            var write = Parse("SET cart", request.StartedAt, request.Number);
            log.Apply(write with { KeyWrites = [new(KeyEffect.Replace, "cart", "cart") { ValueTokens = [.. cart] }] });
        }
        var reading = Reading.Create(log.Read(default), new Dictionary<DatabaseKey, KeyContent> { [new(0, "cart")] = new(cart) });

        Assert.Equal([new(Url, "cart", keepsIds)], Retention.Learn(reading, requests, Ledger.Empty, default).Keys);
    }

    [Fact]
    public void Url_ThatFailsAllItsProbes_StopsTheTest()
    {
        RequestSample failed = new(Url, 1, default) { EndedAt = TimeSpan.Zero, Status = 500 };

        var error = Assert.Throws<AppTestException>(() => new Probes(new(["app"]), new([], []), default, [], [failed], []));

        Assert.Equal($"{Url} fails without any fault: 500.", error.Message);
    }

    [Theory]
    [InlineData("BLPOP mails", "RPUSH mails", true)]
    [InlineData("BLPOP queue:mails", "RPUSH queue:invoices", false)]
    [InlineData("BLPOP mails", "RPUSH history:*", true)]
    [InlineData("script bull:mail:active", "script bull:mail:wait", true)]
    [InlineData("script bull:mail:active", "script bull:invoice:wait", false)]
    public void Job_CountsOnlyForItsOwnQueue(string fetch, string push, bool isTaken)
    {
        var (taken, pushed) = (Parse(fetch, default, 0), Parse(push, default, 0));
        (taken, pushed) = (taken with { Queues = [taken.Activity.Target] }, pushed with { ScriptKeys = [pushed.Activity.Target] });

        Assert.Equal(isTaken, QueueRules.MayHaveTaken(taken, pushed));
    }

    /// <summary>The watch has 15 requests, and the three probes follow a second apart.</summary>
    private static List<RequestSample> CreateRequests(double latency) =>
    [
        .. Enumerable.Range(0, 18).Select(number => (Number: number, At: Seconds(number < 15 ? number * 0.2 : number - 10)))
            .Select(start => new RequestSample(Url, start.Number, start.At) { EndedAt = start.At + Seconds(latency), Status = 200 }),
    ];

    private static Ledger Learn(string method, Func<int, string> getCommands)
    {
        var requests = CreateRequests(latency: 0.02);
        var exchanges = requests.SelectMany(request => getCommands((int)request.Number).Split(", ")
            .Select((line, index) => Parse(line, request.StartedAt + Seconds(0.001 * index), request.Number)))
            .OrderBy(exchange => exchange.SentAt).ToList();
        return Learn(method, requests, exchanges);
    }

    private static Ledger Learn(string method, List<RequestSample> requests, List<Exchange> exchanges)
    {
        var writes = exchanges.Select(exchange => exchange.Activity).Distinct()
            .Select(write => new Expectation(write) { IsPrompted = true });
        var options = new AppTestOptions(["app"]) { Requests = new([Url]) { Method = new(method) } };
        var baseline = new Baseline([.. writes], [new(Url, [200])]);
        return new Probes(options, baseline, default, requests[..15], requests[15..], exchanges).Complete().Ledger;
    }

    private static Exchange Parse(string line, TimeSpan at, long number)
    {
        var words = line.Trim('~', '!', '?').Split(' ');
        at += line.StartsWith('~') ? Seconds(0.8) : default;
        var isScript = words[0] is "script" || words[0].Contains('+', StringComparison.Ordinal);
        return new(new(ActivityKind.Command, isScript ? "script 0" : words[0], words[1]), 0, 1, at)
        {
            RepliedAt = at,
            EndedAt = at,
            IsWrite = words[0] is not ("GET" or "LLEN" or "PUBLISH"),
            IsEmpty = line.EndsWith('?'),
            KeyHash = words[1].GetHashCode(StringComparison.Ordinal),
            ScriptWrites = isScript ? words[0].Split('+', StringSplitOptions.RemoveEmptyEntries) : [],
            IsPush = RedisCommand.IsPush(words[0]),
            IsSetIfAbsent = words[0] is "SETNX",
            Tokens = line.EndsWith('!') ? [number] : [],
        };
    }

    private static TimeSpan Seconds(double seconds) => TimeSpan.FromSeconds(seconds);
}
