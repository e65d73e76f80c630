using DemoApp.Features.Shop.Orders;
using Xunit;

namespace DemoApp.Tests.Features.Shop.Orders;

public sealed class OrderPromiseTests
{
    [Theory]
    [InlineData(2, false)]
    [InlineData(3, false)]
    [InlineData(2, true)]
    [InlineData(3, true)]
    public void ConfirmedOrder_ThroughResendsCutsBreaksAndFailovers_CountsOnce_OrItsOwnerIsTold(int clusters, bool forgetsWrites)
    {
        var count = Seeds.Count(few: 300, many: 10_000, "ORDER_HISTORIES");
        List<(string Fault, OrderHistory History)> failures = [];
        HashSet<OrderState> states = [];
        for (var seed = 0; seed < count; seed++)
        {
            var history = new OrderHistory(seed, clusters, forgetsWrites);
            failures.AddRange(history.Play().Select(fault => (fault, history)));
            states.UnionWith(history.States);
        }

        var kinds = failures.GroupBy(failure => failure.Fault, failure => $"{failure.History}")
            .Select(kind => $"In {kind.Count()} of {count} histories, {kind.Key}. The shortest is {kind.MinBy(text => text.Length)}");
        Assert.True(failures.Count == 0, string.Join("\n\n", kinds));
        Assert.Equal(Enum.GetValues<OrderState>(), states.Order());
    }

    /// <summary>This is why a compaction also waits for the writes of a cookie that does not verify.</summary>
    [Fact]
    public void Compaction_ThatDoesNotKnowOfEveryWrite_CanLoseAChange()
    {
        var histories = Enumerable.Range(0, 300).Select(seed => new OrderHistory(seed, clusterCount: 2, forgetsWrites: true)).ToList();

        histories.ForEach(history => history.Play());

        Assert.Contains(histories, history => history.HasLostAChange);
    }
}
