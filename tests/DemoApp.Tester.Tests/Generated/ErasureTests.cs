using DemoApp.Tester.Verdicts;
using DemoApp.Tester.Wire;
using Xunit;

namespace DemoApp.Tester.Tests.Generated;

/// <summary>What the result says about simulated services that keep several requests' ids in one key.</summary>
public sealed class ErasureTests
{
    private const string Remedy = "RPUSH, SADD and HSET add an item without a read. If these ids may be lost, add --ignore 'SET cart'.";

    private static readonly ServiceStep Cart = new(StepKind.Cart, "cart", OnError.Outbox);

    [Theory]
    [InlineData(Replay.FromEmpty, "When a read fails, the request must fail too. It must not take the key for empty, and write that back.")]
    [InlineData(Replay.FromStale, "A write must not put back an old value, as overlapping requests and late retries do.")]
    internal void Cart_ThatIsOverwritten_Fails_WithTheTrueCount(Replay replay, string advice)
    {
        var app = new SimulatedService(Create(replay));

        var result = SimulatedTest.Run(app);

        Assert.Equal(
            $"{app.Lost.Count} accepted writes were lost: Redis had stored the {{id}}, and SET cart erased it. "
            + $"Before the fault, the writes to cart only added ids.\n{advice}\n{Remedy}",
            Assert.Single(result.Failures));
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
    public void Ids_ThatALaterWritePutsBack_AreNotLost()
    {
        var seen = Run(Create(Replay.FromEmpty)).Seen!;
        var last = seen.Exchanges.Last(exchange => exchange.IsWrite);
        var all = last.KeyWrites[0] with { ValueTokens = [.. seen.Exchanges.SelectMany(write => write.Tokens)] };

        Assert.Empty(FindLost(seen with { Exchanges = [.. seen.Exchanges, last with { KeyWrites = [all] }] }));
    }

    [Theory]
    [InlineData("outage", true)]
    [InlineData("data-loss", false)]
    public void Ids_FromBeforeTheReturn_AreLost_UnlessTheScenarioErasesThem(string scenario, bool areLost)
    {
        var seen = Run(Create(Replay.FromEmpty)).Seen!;
        var untilTheWipe = seen.Exchanges.TakeWhile(write => write.SentAt < seen.ReturnedAt).Append(FindWipe(seen));

        var lost = FindLost(seen with { Scenario = Scenario.All.Single(known => known.Name == scenario), Exchanges = [.. untilTheWipe] });

        Assert.Equal(areLost, lost is not []);
    }

    [Theory]
    [InlineData(0.0, true)]
    [InlineData(0.5, false)]
    public void Ids_ThatOnlyTheOldMasterGot_FailNothing(double secondsWithoutReplica, bool areLost)
    {
        var seen = Run(Create(Replay.FromEmpty)).Seen!;
        var (wipe, leftAt) = (FindWipe(seen), seen.BeganAt - TimeSpan.FromSeconds(secondsWithoutReplica));
        var before = seen.Exchanges.Where(write => write.SentAt < seen.BeganAt && write.IsWrite).ToList();
        var onNewMaster = wipe with { Node = 1, KeyWrites = [wipe.KeyWrites[0] with { Erased = [before[^1].Tokens[^1]] }] };

        var lost = FindLost(seen with { Failover = new(0, leftAt, seen.ReturnedAt, leftAt), Exchanges = [.. before, onNewMaster] });

        Assert.Equal(areLost, lost is not []);
    }

    private static Exchange FindWipe(Observation seen) => seen.Exchanges.First(write => write.KeyWrites is [{ Erased: not [] }]);

    private static string[] FindLost(Observation seen) => [.. new ErasureRules(seen).FindLost().Select(loss => loss.Problem)];

    private static GeneratedService Create(Replay replay) => new(1, HasId: true, new ServicePage(0, Cart with { Replay = replay }));

    private static ScenarioResult Run(GeneratedService service) => SimulatedTest.Run(new SimulatedService(service));
}
