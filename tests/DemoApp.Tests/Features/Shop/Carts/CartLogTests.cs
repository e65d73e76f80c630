using DemoApp.Features.Shop.Carts;
using StackExchange.Redis;
using Xunit;

namespace DemoApp.Tests.Features.Shop.Carts;

public sealed class CartLogTests
{
    [Fact]
    public void Cart_ReadInAnyOrder_IsTheSame()
    {
        HashEntry[] fields =
            [new("r1:a:mug:2", 10), new("r2:s:mug:5", 20), new("r3:a:mug:1", 30), new("r4:a:bell:1", 15), new("r5:s:bell:0", 40)];
        Assert.Equal("mug:6", Text(fields));
        Assert.Equal("mug:6", Text([.. fields.Reverse()]));
    }

    [Fact]
    public void Order_TakesAwayWhatItSoldAndLeavesWhatCameMeanwhile()
    {
        // The bell was added before the order in time, and was not in the cart the order had read.
        HashEntry[] fields = [new("r1:a:mug:2", 10), new("r2:a:bell:1", 19), new("r3:o", "20|mug:2")];
        Assert.Equal("bell:1", Text(fields));
        Assert.Equal("r3", Assert.Single(CartLog.Read(fields).PlacedOrders).Request);
    }

    [Fact]
    public void Cart_OfTheVersionBefore_IsReadOn() =>
        Assert.Equal("mug:3,bell:2", Text([new("mug", 2), new("bell", 2), new("r1:a:mug:1", 10)]));

    [Theory]
    [InlineData("r1:a:spoon:1", "10")]
    [InlineData("r1:a:mug:100", "10")]
    [InlineData("r1:a:mug:-1", "10")]
    [InlineData("r1:a:mug:1", "soon")]
    [InlineData("r1:x:mug:1", "10")]
    [InlineData("r1:o", "mug:1")]
    [InlineData("base:x", "mug:1")]
    [InlineData("spoon", "1")]
    [InlineData("", "")]
    public void Field_ThatIsNoneOfOurs_IsNotInTheCart(string field, string value) =>
        Assert.Equal("", Text([new(field, value)]));

    [Fact]
    public void Cart_OfManyChanges_SellsNoMoreThanTheMostOfOne() =>
        Assert.Equal("mug:98", Text([new("r1:a:mug:99", 1), new("r2:a:mug:99", 2), new("r3:o", "3|mug:1")]));

    [Fact]
    public void Request_ResentAtAnotherSite_CountsOnce_AtItsFirstTime() =>
        Assert.Equal("", Text([new("10@r1:a:mug:1", 10), new("20@r2:s:mug:0", 20), new("30@r1:a:mug:1", 30)]));

    [Fact]
    public void Order_OfRelease13e716f4_ThatDidNotKnowOfAnEarlierOne_IsCancelled_AndLeavesItsOtherItems()
    {
        var log = CartLog.Read(
        [
            new("10@r1:a:mug:1", 10), new("20@v1:o", "20|mug:1,after:0,site:a"),
            new("30@r2:a:bell:1", 30), new("40@v2:o", "40|mug:1,bell:1,after:0,site:b"),
        ]);

        Assert.Equal(("bell:1", "v1", "v2"), (log.Lines, log.PlacedOrders.Single().Request, log.CancelledOrders.Single().Request));
    }

    [Fact]
    public void Order_OfAResentItemWhoseFirstCopyWasSold_IsCancelledWhenThatCopyArrives()
    {
        HashEntry first = new("10@r1:a:mug:1", 10), resent = new("30@r1:a:mug:1", 30);
        var sale = CartEntry.ForOrder("v1", CartLog.Read([first]), "a", 20).Field;
        var second = CartEntry.ForOrder("v2", CartLog.Read([sale, resent]), "c", 40).Field;

        Assert.Equal(["v2"], CartLog.Read([first, sale, resent, second]).Cancellations);
    }

    [Fact]
    public void Version_OfTheSameChangesWithAnotherOrderCancelled_Differs()
    {
        HashEntry[] fields = [new("10@r1:a:mug:1", 10), Sale("v1", 30), Sale("v2", 40)];

        Assert.NotEqual(CartLog.Read(fields).Version, CartLog.Read([.. fields, Sale("v2", 20)]).Version);

        static HashEntry Sale(string version, int at) => new($"{at}@{version}:o", $"{at}|mug:1,after:0,sold-mug:0,told:none,site:a");
    }

    [Fact]
    public void Base_OfRelease0a269f56_CoversWhatIsOlder() =>
        Assert.Equal("mug:6", Text([new("base:20", "mug:5"), new("r1:a:mug:1", 20), new("r2:a:mug:1", 21)]));

    [Fact]
    public void Compaction_KeepsWhatIsRecent_AndTheNewest()
    {
        var log = CartLog.Read([.. Enumerable.Range(1, 30).Select(Add)]);

        Assert.Equal(19, log.Compact(before: 20)!.Obsolete.Length);
        Assert.Equal(29, log.Compact(before: 100)!.Obsolete.Length);
        Assert.Null(log.Compact(before: 2));
    }

    [Fact]
    public void Base_RemembersTheLatestChanges_AndIgnoresWhatIsOlder()
    {
        HashEntry[] changes = [.. Enumerable.Range(1, 300).Select(n => new HashEntry($"{n}@r{n}:s:bell:{n % 7}", n)), Add(301)];
        var compacted = Compact(changes, before: 301, deletes: true);

        Assert.Equal(2, compacted.Length);
        Assert.Equal("mug:1,bell:6", Text([.. compacted, .. changes]));
        Assert.Equal("mug:1,bell:6", Text([.. compacted, new("400@r173:s:bell:5", 400)]));
    }

    /// <summary>The model is the same fields without any compaction.</summary>
    [Fact]
    public void Compaction_AtAnyTimeAndCutOffAnywhere_ChangesNoCart()
    {
        for (var seed = 0; seed < Seeds.Count(few: 20, many: 200); seed++)
        {
            var random = new Random(seed);
            List<HashEntry> all = [], stored = [];
            for (var at = 1; at <= 100; at++)
            {
                var field = random.Next(10) switch
                {
                    0 => new($"{at}@r{at}:s:mug:{random.Next(3)}", at),
                    1 => new($"{at}@v{at}:o", $"{at}|mug:1,after:{Math.Max(0, CartLog.Read([.. all]).OrderCount - random.Next(2))},site:a"),
                    2 when all.Count > 0 => Resent(all[random.Next(all.Count)], at),
                    _ => Add(at),
                };
                all.Add(field);
                stored.Add(field);
                if (random.Next(8) == 0)
                {
                    stored = [.. Compact([.. stored], at - random.Next(5), deletes: random.Next(3) > 0)];
                }
                var (expected, actual) = (CartLog.Read([.. all]), CartLog.Read([.. stored]));
                Assert.Equal((seed, at, expected.Lines, expected.Version), (seed, at, actual.Lines, actual.Version));
            }
        }
    }

    [Fact]
    public void Change_ThatArrivesAfterNewerOnesWereCompacted_Counts() => Assert.Equal(
        "mug:30,camera:1", Text([.. Compact([.. Enumerable.Range(10, 30).Select(Add)], before: 100, deletes: true), new("5@late:a:camera:1", 5)]));

    private static HashEntry Add(int at) => new($"{at}@r{at}:a:mug:1", at);

    private static HashEntry Resent(HashEntry field, int at)
    {
        var (name, value) = (field.Name.ToString(), field.Value.ToString());
        return new($"{at}{name[name.IndexOf('@', StringComparison.Ordinal)..]}", $"{at}{value.TrimStart([.. "0123456789"])}");
    }

    private static HashEntry[] Compact(HashEntry[] fields, long before, bool deletes) => CartLog.Read(fields).Compact(before) is { } compaction
        ? [compaction.Base, .. fields.Where(field => !deletes || !compaction.Obsolete.Contains(field.Name))]
        : fields;

    private static string Text(HashEntry[] fields) => CartLog.Read(fields).Lines;
}
