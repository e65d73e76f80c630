using DemoApp.Tester.Learning;
using DemoApp.Tester.Tests.Generated;
using DemoApp.Tester.Verdicts;
using DemoApp.Tester.Wire;
using Xunit;

namespace DemoApp.Tester.Tests;

/// <summary>The lines are those of <see cref="VerdictTests"/>. Times are in seconds from the database's return.</summary>
public sealed class StallRulesTests
{
    private static readonly Expectation Incr = new(new(ActivityKind.Command, "INCR", "visits"));

    [Theory]
    [InlineData(-2.5, -1.4, Verdict.NotJudged)]
    [InlineData(-2.5, -1.6, Verdict.Failed)]
    [InlineData(0, 2.5, Verdict.Failed)]
    [InlineData(1, 4, Verdict.Failed)]
    internal void LongWait_IsExcused_OnlyByTheStallDuringIt(double from, double until, Verdict verdict)
    {
        var seen = Wait(VerdictTests.Observe("+?....|++++++++++++"), request: 1, seconds: 3);

        Assert.Equal(verdict, Decide(seen, from, until).Verdict);
    }

    [Fact]
    public void LongWait_ThatAStallExplains_IsToldWithoutAdvice()
    {
        var result = Decide(Wait(VerdictTests.Observe("+?....|++++++"), request: 1, seconds: 3), -2.5, -0.5);

        Assert.Equal("longest wait 3.0 s, back after 0.1 s", result.Summary);
        Assert.Equal(
            "Doubt: A request took longer than 2.0 s.\n"
            + "The test itself stalled for 2.0 s, which can account for that. Without that time: longest wait 1.0 s, back after 0.1 s.\n"
            + "Run it again when the machine is less busy.",
            Assert.Single(result.Doubts).Text);
    }

    [Fact]
    public void LongWait_BesideALongerOneThatAStallExplains_Fails()
    {
        var seen = Wait(VerdictTests.Observe("?.....|..?+++++++++"), request: 0, seconds: 3.5);

        Assert.Equal(Verdict.Failed, Decide(Wait(seen, request: 1, seconds: 2.5), -3, 0).Verdict);
    }

    [Theory]
    [InlineData("|............*", 1, 3, Verdict.NotJudged)]
    [InlineData("|............*", 1, 2, Verdict.Failed)]
    [InlineData("|............*", -3, 0, Verdict.Failed)]
    [InlineData("|", 1, 7, Verdict.Failed)]
    [InlineData("|*", -3, 0, Verdict.Passed)]
    internal void LateReturn_IsExcused_OnlyByTheStallBeforeIt(string commands, double from, double until, Verdict verdict) =>
        Assert.Equal(verdict, Decide(VerdictTests.Observe(null, (Incr, commands)), from, until).Verdict);

    [Fact]
    public void Watch_GoesOnAfterAStall_UntilTheApplicationHasHadItsTime()
    {
        var seen = VerdictTests.Observe(null, (Incr, "|"));
        var stalled = Stall(seen, 1, 7);

        Assert.True(new Judge(new(seen)).IsComplete);
        Assert.False(new Judge(new(stalled.WithoutStalls())).IsComplete);
        Assert.True(new Judge(new((stalled with { Now = seen.Now + TimeSpan.FromSeconds(6) }).WithoutStalls())).IsComplete);
    }

    [Fact]
    public void Exit_FailsDespiteAStall()
    {
        var result = Decide(Wait(VerdictTests.Observe("+?....|+++"), request: 1, seconds: 3) with { ExitCode = 1 }, -3, 0);

        Assert.StartsWith("The application exited with code 1.\n", Assert.Single(result.Failures), StringComparison.Ordinal);
        Assert.Matches("^The test itself stalled for 3.0 s, which does not account", Assert.Single(result.FailureNotes));
    }

    [Fact]
    public void LostWrites_FailDespiteAStall()
    {
        var app = new GeneratedApp(1, "outage", Fetch.Blocking, HasUrl: true, HasId: true, Defect.Drops) { Wait = 1, RetryDelay = 0.2 };

        var result = Decide(SimulatedTest.Run(app).Seen!, -4, 0);

        Assert.Contains("accepted writes were lost", Assert.Single(result.Failures), StringComparison.Ordinal);
    }

    [Fact]
    public void Write_FromBeforeTheLeadIn_IsNotMissedBecauseOfAStall()
    {
        var page = new ServicePage(0, new ServiceStep(StepKind.Record, "order:*", OnError.Outbox));
        var seen = SimulatedTest.Run(new SimulatedService(new(1, HasId: true, page))).Seen!;
        var from = seen.BeganAt - Observation.LeadIn;
        var early = seen.Requests[0] with { Number = 0, StartedAt = from - TimeSpan.FromSeconds(0.1), EndedAt = seen.BeganAt };

        seen = seen with { Requests = [early, .. seen.Requests], Stalls = new([(from, from + TimeSpan.FromSeconds(0.5))]) };

        Assert.Equal(Verdict.Passed, new StallRules(seen).Decide().Verdict);
    }

    [Theory]
    [InlineData("|+............*", 6, Verdict.NotJudged)]
    [InlineData("|+", 2, Verdict.Failed)]
    internal void Relapse_IsExcused_OnlyIfTheWorkGoesOnAfterTheStall(string commands, double until, Verdict verdict)
    {
        var seen = Stall(VerdictTests.Observe(null, (Incr with { IsOwn = true }, commands)), 0.5, until);

        Assert.Equal(verdict, new StallRules(seen).AddRelapses(new(seen.Scenario, seen)).Verdict);
    }

    private static ScenarioResult Decide(Observation seen, double from, double until) => new StallRules(Stall(seen, from, until)).Decide();

    private static Observation Stall(Observation seen, double from, double until) =>
        seen with { Stalls = new([(seen.ReturnedAt + TimeSpan.FromSeconds(from), seen.ReturnedAt + TimeSpan.FromSeconds(until))]) };

    /// <summary>Lets the request at that index succeed after that time.</summary>
    private static Observation Wait(Observation seen, int request, double seconds)
    {
        var requests = seen.Requests.ToArray();
        requests[request] = requests[request] with { EndedAt = requests[request].StartedAt + TimeSpan.FromSeconds(seconds), Status = 200 };
        return seen with { Requests = requests };
    }
}
