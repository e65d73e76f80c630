using DemoApp.Features.Reports.Documents;
using DemoApp.Features.Strategies;
using DemoApp.Redis;
using DemoApp.Tests.Features.Reports.Documents;
using Xunit;

namespace DemoApp.Tests.Features.Strategies;

public sealed class OutageWaitsTests
{
    private const string FastError = "A short timeout and a circuit breaker made the error fast: 0.2 ms instead of 5 s.";

    [Fact]
    public void Reply_AfterTheDatabaseHasReturned_IsNotServed_HoweverLateTheProberIs()
    {
        var random = new Random(1);
        for (var run = 0; run < 200; run++)
        {
            var (seconds, probeDelay) = (random.Next(3, 60), random.NextDouble() * 2.5);

            var waits = Play("a", from: 0, seconds, probeDelay).Measure()!;

            Assert.Equal((0, seconds * 5), (waits.Defaults.Served, waits.Defaults.Requests));
            Assert.Equal(seconds * 5, waits.Failover!.Served);
        }
    }

    [Fact]
    public void Reply_OfADatabaseThatStaysTooSlowForTheProber_IsServed()
    {
        var outage = Play("a", from: 0, seconds: 20);
        outage.EndRequest(DefaultsStrategy.Id, At(1), TimeSpan.FromSeconds(2), TestOutcome.OwnReply);

        Assert.Equal(1, outage.Measure()!.Defaults.Served);
    }

    [Theory]
    [InlineData(20, true, $"{FastError} A client with failover got a reply in 3.0 ms.")]
    [InlineData(20, false, FastError)]
    [InlineData(4, false, "A short timeout and a circuit breaker gave an error in 0.2 ms. The library's defaults gave no reply for 2 s.")]
    [InlineData(1, true, "Too few requests were measured for a comparison.")]
    public void Summary_SaysOnlyWhatWasMeasured(int seconds, bool isPeerUp, string summary)
    {
        var waits = Play("a", from: 0, seconds, isPeerUp: isPeerUp).Measure()!;

        Assert.Equal(summary, waits.Summary);
        Assert.Equal(seconds > 1, MarkdownReport.Of(Samples.Report() with { Waits = waits }).Contains("| the library's defaults |"));
    }

    [Fact]
    public void RowsAndSentences_GiveEachClientItsOwnWait()
    {
        var waits = new OutageWaits("a", default, Defaults: new(50, 0, 5100), Shop: new(50, 0, 0.2), Failover: new(50, 50, 3));

        Assert.Equal(
            ["the library's defaults: 5100", "a short timeout and a circuit breaker: 0.2", "the same, and failover in the client: 3"],
            waits.Rows.Select(row => FormattableString.Invariant($"{row.Client}: {row.Result.P50Ms}")));
        Assert.Equal("A short timeout and a circuit breaker made the error fast: 0.2 ms instead of 5.1 s.", waits.TimeoutSummary);
        Assert.Null((waits with { Shop = new(9, 0, 0.2) }).TimeoutSummary);
    }

    /// <summary>The machine's speed decides which sentence the layout tests see, so this test bounds all of them.</summary>
    [Fact]
    public void TimeoutSummary_OfAnyTwoResults_FitsTheThreeLinesOfTheGuide()
    {
        OutageWait[] results = [new(50, 50, 888) { Late = 0 }, new(50, 0, 888) { Late = 0 }, new(50, 0, 888) { Late = 50 }];

        var sentences = results.SelectMany(_ => results, (defaults, shop) => new OutageWaits("a", default, defaults, shop, null))
            .Select(waits => waits.TimeoutSummary!).Distinct().ToArray();

        Assert.Equal(9, sentences.Length);
        Assert.All(sentences, sentence => Assert.True(sentence.Length <= 112, sentence));
    }

    [Fact]
    public void Summary_OfErrorsThatAreFastForEveryClient_CreditsNoBreaker() =>
        Assert.DoesNotContain("made the error fast", new OutageWaits("a", default, new(50, 0, 0.9), new(50, 0, 0.1), null).Summary);

    [Fact]
    public void Request_ThatEndsAfterTheReport_ChangesNoFigure()
    {
        var outage = Play("a", from: 0, seconds: 4);
        outage.AddRequest(DefaultsStrategy.Id, At(4));
        var reported = outage.Measure();

        outage.EndRequest(DefaultsStrategy.Id, At(4), TimeSpan.FromSeconds(5), TestOutcome.Error);

        Assert.Equal(reported, outage.Measure());
    }

    [Fact]
    public void SlowReplies_InAReportOfAnEarlierRelease_MayHaveComeAfterTheOutage()
    {
        var waits = new OutageWaits("a", default, Defaults: new(25, 20, 2400), Shop: new(25, 0, 0.2), null);

        Assert.Equal("a reply, perhaps after the outage", waits.Defaults.Got);
        Assert.EndsWith("gave a reply in 2.4 s, perhaps after the outage.", waits.Summary, StringComparison.Ordinal);
    }

    [Fact]
    public void Waits_OfAnOutage_OutlastLaterFailures_AndStayInTheirRun()
    {
        var history = new OutageHistory();
        Array.ForEach([Play("a", 0, 20), Play("b", 10, 40), Play("a", 30, 1), Play("a", 60, 5), Play("a", 80, 1)], history.Add);

        Assert.Equal(At(0), history.FindLongest("a", At(0), At(50))?.Since);
        Assert.Equal(At(60), history.FindLongest("a", At(55), At(70))?.Since);
        Assert.Null(history.FindLongest("b", At(55), At(70)));
        Assert.Equal(At(60), history.FindLatest("a")?.Since);
    }

    private static DateTimeOffset At(double second) => Samples.Began.AddMilliseconds(Math.Round(second * 1000));

    /// <summary>The default client queues each request for five seconds, and gets its reply if the database returns by then.</summary>
    private static OutageRecord Play(string site, int from, int seconds, double probeDelay = 0, bool isPeerUp = true)
    {
        var outage = new OutageRecord(site, At(from), canFailOver: true) { HasReturned = true };
        foreach (var sentAt in Enumerable.Range(0, seconds * 5).Select(tick => At(from + (tick / 5.0))))
        {
            var queuedMs = Math.Clamp((At(from + seconds - probeDelay) - sentAt).TotalMilliseconds, 1, 5000);
            Send(DefaultsStrategy.Id, queuedMs, queuedMs < 5000 ? TestOutcome.OwnReply : TestOutcome.Error);
            Send(TestdbRoute.Own, 0.2, TestOutcome.Error);
            Send(TestdbRoute.Group, 3, isPeerUp ? TestOutcome.FailoverReply : TestOutcome.Error);

            void Send(string client, double ms, TestOutcome outcome)
            {
                outage.AddRequest(client, sentAt);
                outage.EndRequest(client, sentAt, TimeSpan.FromMilliseconds(ms), outcome);
            }
        }
        return outage;
    }
}
