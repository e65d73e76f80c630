using DemoApp.Features.Shop.Carts;
using StackExchange.Redis;
using Xunit;

namespace DemoApp.Tests.Features.Shop.Carts;

/// <summary>Two sites sell from one cart. In a script, "a+mug" adds a mug at site a, "b=mug:2" sets, "a!" orders, and "sync" replicates.</summary>
public sealed class ConcurrentOrdersTests
{
    private static readonly string[] Products = ["mug", "lamp", "bell"];

    [Theory]
    [InlineData("a+mug a! b+lamp b! b+bell b!", 3, 0, "")]
    [InlineData("a+lamp a! b+lamp b!", 2, 0, "")]
    [InlineData("a+mug a! b+mug b+lamp b!", 2, 0, "")]
    [InlineData("a+mug sync a=mug:0 a+lamp a! b!", 2, 0, "")]
    [InlineData("a+mug sync a! b!", 1, 0, "")]
    [InlineData("a+mug sync a! b+bell b!", 1, 1, "bell:1")]
    [InlineData("a+mug sync a! b=mug:2 b!", 1, 1, "mug:2")]
    [InlineData("a+mug sync a! b+bell b! b+lamp b!", 2, 1, "bell:1")]
    [InlineData("a+mug sync a! b+bell b! sync b!", 2, 0, "")]
    public void Order_IsCancelled_OnlyIfItSellsAnItemAgain(string script, int placed, int namedAsCancelled, string left)
    {
        var log = CartLog.Read(Play(script.Split(' ')));

        Assert.Equal((placed, namedAsCancelled, left), (log.PlacedOrders.Count, log.Cancellations.Count, log.Lines));
    }

    [Fact]
    public void Items_AddedAndOrderedAtRandom_AreSoldOnceOrStillInTheCart()
    {
        for (var seed = 0; seed < 300; seed++)
        {
            var script = Generate(new(seed), setsQuantities: false);
            var log = CartLog.Read(Play(script));

            var sold = log.PlacedOrders.Sum(order => CartLines.Parse(order.Lines.Span).Sum());
            Assert.Equal((seed, script.Count(step => step[1] == '+')), (seed, sold + log.Cart.Quantity));
        }
    }

    [Fact]
    public void Compaction_BetweenAnyTwoChanges_ChangesNoOrder()
    {
        for (var seed = 0; seed < Seeds.Count(few: 20, many: 100); seed++)
        {
            var fields = Play(Generate(new(seed), setsQuantities: true));
            var stored = fields;
            for (var before = 1; before <= 30; before++)
            {
                if (CartLog.Read(stored).Compact(before) is { } compaction)
                {
                    stored = [compaction.Base, .. stored.Where(field => !compaction.Obsolete.Contains(field.Name))];
                }
                Assert.Equal((seed, Describe(CartLog.Read(fields))), (seed, Describe(CartLog.Read(stored))));
            }
        }

        static string Describe(CartLog log) => $"{log.ToOrderText()} {log.EarliestTime} {string.Join(' ', log.Cancellations)}";
    }

    private static string[] Generate(Random random, bool setsQuantities) =>
    [
        .. Enumerable.Range(0, 30).Select(_ => (Site: "ab"[random.Next(2)], Product: Products[random.Next(3)])).Select(step => random.Next(10) switch
        {
            0 => "sync",
            < 4 => $"{step.Site}!",
            < 6 when setsQuantities => $"{step.Site}={step.Product}:{random.Next(3)}",
            _ => $"{step.Site}+{step.Product}",
        }),
    ];

    private static HashEntry[] Play(string[] script)
    {
        HashSet<HashEntry> a = [], b = [];
        foreach (var (at, step) in script.Index())
        {
            var site = step[0] == 'a' ? a : b;
            if (step == "sync")
            {
                a.UnionWith(b);
                b.UnionWith(a);
            }
            else if (step[1] != '!')
            {
                site.Add(new(step[1] == '+' ? $"{at}@r{at}:a:{step[2..]}:1" : $"{at}@r{at}:s:{step[2..]}", at));
            }
            else if (CartLog.Read([.. site]) is { Cart.Quantity: > 0 } log)
            {
                site.Add(CartEntry.ForOrder(log.Version, log, step[..1], at).Field);
            }
        }
        return [.. a.Union(b)];
    }
}
