using DemoApp.Tester.Learning;
using DemoApp.Tester.Verdicts;
using DemoApp.Tester.Wire;
using Xunit;

namespace DemoApp.Tester.Tests.Generated;

/// <summary>What the result says about simulated services whose ids arrive, and may not stay.</summary>
public sealed class ReadBackTests
{
    private const string Remedy = "A list, a set or a hash takes a new item without a read. Keep the items there, "
        + "and not in one value such as a session.\nIf these ids may be lost, add --ignore 'SET cart'.";

    private static readonly ServiceStep Cart = new(StepKind.Cart, "cart", OnError.Outbox);
    private static readonly ServiceStep Invoice = new(StepKind.Numbered, "invoice:*", OnError.Outbox) { Replay = Replay.Renumbered };
    private static readonly ServiceStep Latest = new(StepKind.Latest, "latest", OnError.Outbox);

    [Theory]
    [InlineData(Replay.FromEmpty, "When a read fails, the request must fail too. It must not take the key for empty, and write that back.")]
    [InlineData(Replay.FromStale, "A write must not put back an old value, as overlapping requests and late retries do.")]
    internal void Cart_ThatIsOverwritten_Fails_WithTheTrueCount(Replay replay, string advice)
    {
        var app = new SimulatedService(Create(replay));

        var result = SimulatedTest.Run(app);

        Assert.Equal(
            $"{app.Lost.Count} accepted writes were lost: Redis had stored the {{id}} in cart, and SET cart erased it. "
            + $"While Redis was healthy, the ids stayed.\n{advice}\n{Remedy}",
            Assert.Single(result.Failures));
    }

    [Fact]
    public void Records_ThatAreNumberedFromOneAgain_Fail_AlsoBesideIdsThatReplaceEachOther()
    {
        var result = Run(Create(Latest, Invoice));

        Assert.EndsWith(
            " accepted writes were lost: Redis had stored the {id} in invoice:*, and SET invoice:* erased it. "
            + "While Redis was healthy, the ids stayed.\n"
            + "A new record must not get the key of an old one. Take its number from INCR, or write it with NX.\n"
            + "If these ids may be lost, add --ignore 'SET invoice:*'.",
            Assert.Single(result.Failures), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Replay.FromEmpty, Verdict.Failed)]
    [InlineData(Replay.Same, Verdict.Passed)]
    internal void Cart_WhoseKeyIsNewInEachProcess_GetsTheSameVerdictInEachScenario(Replay replay, Verdict verdict)
    {
        var service = Create(Latest, Cart with { Replay = replay }) with
        {
            HasSessions = true,
            LaterScenarios = ["node-failure", "outage"],
        };

        Assert.Equal([verdict, verdict, verdict], SimulatedTest.RunAll(service).Select(run => run.Result.Verdict));
    }

    [Theory]
    [InlineData(null, null)]
    [InlineData(5, null)]
    [InlineData(35, null)]
    [InlineData(null, 3.0)]
    public void Cart_ThatGrowsRotatesOrExpires_Passes_AndIsNotWrittenTwice(int? limit, double? lifetime)
    {
        var result = Run(Create(Replay.Same) with { CartLimit = limit, CartLifetime = lifetime });

        Assert.Equal(Verdict.Passed, result.Verdict);
        Assert.DoesNotContain(result.Costs, cost => cost.Text.Contains("twice", StringComparison.Ordinal));
    }

    [Fact]
    public void Cart_WhoseWriteIsIgnored_MayBeOverwritten() =>
        Assert.Equal(Verdict.Passed, Run(Create(Replay.FromEmpty) with { Ignored = ["SET cart"] }).Verdict);

    [Fact]
    public void Key_ThatCannotBeRead_AndWasReplaced_IsNotJudged()
    {
        var result = SimulatedTest.Run(new SimulatedService(Create(Invoice)) { Obstacle = "TYPE gets NOPERM" });

        Assert.Equal(Verdict.NotJudged, result.Verdict);
        Assert.Matches(
            @"^SET invoice:\* has replaced or deleted invoice:\*, which had the {id} of \d+ successful requests\. "
            + @"The test could not read it back: TYPE gets NOPERM\.$",
            Assert.Single(result.Doubts).Observed);
    }

    [Fact]
    public void Key_ThatCannotBeRead_AndOnlyGrew_PassesAsArrived()
    {
        var service = Create(new ServiceStep(StepKind.Member, "ids", OnError.Outbox));

        var result = SimulatedTest.Run(new SimulatedService(service) { Obstacle = "TYPE gets NOPERM" });

        Assert.Equal(Verdict.Passed, result.Verdict);
        Assert.Equal("The {id} arrived with SADD ids, and the test could not read it back: TYPE gets NOPERM.", result.Costs[^1].Text);
    }

    [Theory]
    [InlineData(RemovalKind.Script, "and SET cart has run on that key. The test cannot see what a script means to remove.")]
    [InlineData(null, "and the application has sent no write that names that key.")]
    internal void Id_ThatIsMissingWithoutASureCause_IsADoubt(RemovalKind? kind, string cause)
    {
        var seen = Run(Create(Replay.Same)).Seen!;
        var placement = seen.Reading.Findings[0].Placement;
        placement = placement with { Removal = kind is { } known ? new(known, placement.Write) : null };

        var result = new Judge(new(seen with { Reading = new([new(placement, IsPresent: false, Obstacle: null)]) })).Decide();

        Assert.Equal(Verdict.NotJudged, result.Verdict);
        Assert.Equal($"The {{id}} of 1 successful request is no longer in cart, {cause}", Assert.Single(result.Doubts).Observed);
    }

    [Theory]
    [InlineData("outage", true)]
    [InlineData("data-loss", false)]
    public void Ids_FromBeforeTheReturn_AreOwed_UnlessTheScenarioErasesThem(string scenario, bool areOwed)
    {
        var seen = Run(Create(Replay.FromEmpty)).Seen!;
        var earlier = seen.Reading.Missing.Where(placement => placement.Write.SentAt < seen.BeganAt).ToList();

        var owed = new OwedIds(seen with { Scenario = Scenario.All.Single(known => known.Name == scenario) }).Filter(earlier);

        Assert.Equal(areOwed, owed.Any());
    }

    [Theory]
    [InlineData(0.6, true)]
    [InlineData(0.1, false)]
    [InlineData(-0.1, false)]
    public void Id_OnTheOldMaster_IsOwed_OnlyIfItHadTimeToReachTheReplica(double seconds, bool isOwed)
    {
        var seen = Run(Create(Replay.FromEmpty)).Seen!;
        var placement = seen.Reading.Missing.First();
        var leftAt = placement.Write.SentAt + TimeSpan.FromSeconds(seconds);

        Assert.Equal(isOwed, new OwedIds(seen with { Failover = new(0, leftAt, seen.ReturnedAt, leftAt) }).Filter([placement]).Any());
    }

    [Theory]
    [InlineData("app:cart:Zy", true)]
    [InlineData("app:last:Zy", false)]
    [InlineData("orders", true)]
    public void NewKey_IsJudgedLikeTheMostSimilarOneThatIsOutOfUse(string pattern, bool keepsIds)
    {
        var retention = new Retention([new("/", "app:last:aB", false), new("/", "app:cart:aB", true), new("/", "orders", true)]);

        Assert.Equal(keepsIds, retention.KeepsIds("/", pattern, new HashSet<string> { "orders", pattern }));
    }

    [Fact]
    public void NewKey_BesideAllUsualOnes_IsASpool_AndOwesNothing() =>
        Assert.False(new Retention([new("/", "orders", true)]).KeepsIds("/", "orders-spool", new HashSet<string> { "orders" }));

    private static GeneratedService Create(Replay replay) => Create(Cart with { Replay = replay });

    private static GeneratedService Create(params ServiceStep[] steps) => new(1, HasId: true, new ServicePage(0, steps));

    private static ScenarioResult Run(GeneratedService service) => SimulatedTest.Run(new SimulatedService(service));
}
