using DemoApp.Features.Audience;
using Xunit;

namespace DemoApp.Tests.Features.Audience;

public sealed class ClaimTests
{
    [Fact]
    public void Numbers_AddedInAnyOrder_AreTheClaim_InRangesThatDoNotTouch()
    {
        for (var seed = 0; seed < 200; seed++)
        {
            var random = new Random(seed);
            var (claim, numbers) = (Claim.None("a"), new SortedSet<long>());
            for (var added = 0; added < 20; added++)
            {
                var first = random.Next(1, 60);
                var range = new NumberRange(first, first + random.Next(4));
                claim = claim.Add(range);
                numbers.UnionWith(Numbers(range));
            }

            Assert.Equal(numbers, claim.Acknowledged.SelectMany(Numbers));
            Assert.All(claim.Acknowledged.Zip(claim.Acknowledged.Skip(1)), pair => Assert.True(pair.First.Last + 1 < pair.Second.First));
            Assert.Equal((numbers.Max, numbers.Count, false), (claim.Issued, claim.LatestCount, claim.HasEarlier));
        }
    }

    [Fact]
    public void Window_CountsAcknowledgedWrites_SoALongOutageHidesNone()
    {
        var claim = Claim.None("a").Add(new(1, 900)).Add(new(5001, 5200));

        Assert.Equal([new(101, 900), new(5001, 5200)], claim.Latest.ToArray());
        Assert.True(claim.HasEarlier);
    }

    private static IEnumerable<long> Numbers(NumberRange range) => Enumerable.Range(0, (int)range.Count).Select(n => range.First + n);
}
