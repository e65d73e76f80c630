using DemoApp.Features.Reports.Requests;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Requests;

public sealed class TurnSightTests
{
    private readonly FakeTimeProvider time = new();
    private readonly TurnSight sight = new();

    [Fact]
    public void Answers_AllGood_AreNoTurn() => Assert.All(new[] { See(200), See(303), See(200, "testdb-federated") }, Assert.Null);

    [Fact]
    public void Failure_AfterGoodOnes_IsTheFirstOnly()
    {
        See(200);
        Assert.Equal(500, See(500)!.Status);
        Assert.Null(See(500));
        Assert.Equal(504, See(504)!.Status);
    }

    [Fact]
    public void Success_AfterFailures_NamesItsWay()
    {
        See(500);
        var back = See(200, "testdb-federated")!;
        Assert.False(back.Failed);
        Assert.Equal("testdb-federated", back.Way);
    }

    [Fact]
    public void TooManyRequests_IsNoFailureAndNoSuccess()
    {
        See(500);
        Assert.Null(See(429));
        Assert.Null(See(500));
    }

    [Fact]
    public void Outage_SoonAfterAnother_IsToldToo()
    {
        Assert.NotNull(See(500));
        Assert.NotNull(See(200));
        time.Advance(TimeSpan.FromSeconds(1));
        Assert.NotNull(See(500));
    }

    [Fact]
    public void EveryOtherRequestFailing_IsToldAFewTimesInAWhile()
    {
        var told = 0;
        for (var i = 0; i < 1000; i++)
        {
            told += See(i % 2 == 0 ? 500 : 200) is null ? 0 : 1;
            time.Advance(TimeSpan.FromMilliseconds(10));
        }
        Assert.Equal(2 * TurnSight.Most, told);
    }

    private AnswerTurn? See(int status, string way = "testdb") => sight.See("a", status, way, time);
}
