using DemoApp.Tester.Learning;
using DemoApp.Tester.Verdicts;
using DemoApp.Tester.Wire;
using Xunit;

namespace DemoApp.Tester.Tests.Generated;

/// <summary>What the result says about a simulated web process with a worker.</summary>
public sealed class WorkerResultTests
{
    private static readonly GeneratedApp Sound =
        new(1, "node-failure", Fetch.Polling, HasUrl: true, HasId: true, Defect.None) { Wait = 0.2, JobTime = 0.01, RetryDelay = 0.9 };

    [Theory]
    [InlineData(true, @"^The worker stopped taking jobs: (\d\d) of \d\d were never taken\.")]
    [InlineData(false, @"^The worker stopped taking jobs \(script jobs\)\.")]
    public void Worker_ThatSharesAScriptAndEnds_FailsInOneSentence(bool hasId, string failure)
    {
        var result = SimulatedTest.Run(Sound with { Fetch = Fetch.SharedScript, HasId = hasId, Defect = Defect.Exits });

        Assert.Matches(failure, Assert.Single(result.Failures));
    }

    [Fact]
    public void Worker_ThatFindsItsConnectionDeadAtItsNextPoll_PassesWithThePollAfterThat()
    {
        var rare = Sound with { Scenario = "dead-connections", HasUrl = false, HasId = false, Wait = 4.9, RetryDelay = 4.9 };

        var results = Enumerable.Range(0, 10).Select(start => SimulatedTest.Run(rare with { StartDelay = start / 4.0 })).ToList();

        Assert.All(results, result => Assert.Equal(Verdict.Passed, result.Verdict));
        Assert.Contains(results, result => result.Recoveries.Any(recovery => recovery.After > TimeSpan.FromSeconds(10.2)));
    }

    [Theory]
    [InlineData(Fetch.Polling, false)]
    [InlineData(Fetch.Polling, true)]
    [InlineData(Fetch.Blocking, false)]
    [InlineData(Fetch.Blocking, true)]
    internal void Worker_ThatStalledInTheWatch_GetsNoPassFromIt(Fetch fetch, bool hasUrl)
    {
        var app = Sound with { Fetch = fetch, Wait = fetch == Fetch.Polling ? 0.15 : 1, HasUrl = hasUrl, HasId = hasUrl, Resends = true };
        double[] starts = [0.5, 1, 1.5, 2, 2.5, 3], lengths = [2, 3, 4.5, 6.5];
        var stalled = starts.SelectMany(_ => lengths, (at, length) => app with { Stall = (at, length), Pause = 6.5, Acknowledges = true })
            .ToList();

        var late = stalled.ConvertAll(sound => SimulatedTest.Run(sound with { Defect = Defect.PausesTooLong }));

        Assert.All(late, result => Assert.NotEqual(Verdict.Passed, result.Verdict));
        Assert.Contains(late.SelectMany(result => result.Doubts), doubt => doubt.Text.Contains("paused once", StringComparison.Ordinal));
        Assert.All(stalled, sound => Assert.DoesNotContain(
            SimulatedTest.Run(sound).Doubts, doubt => doubt.Text.Contains("paused once", StringComparison.Ordinal)));
    }

    [Fact]
    public void Worker_ThatIsSlowerThanTheRequests_Passes_AndItsBacklogIsCounted()
    {
        var result = SimulatedTest.Run(Sound with { Fetch = Fetch.Blocking, Wait = 1, JobTime = 0.9 });

        Assert.Equal(Verdict.Passed, result.Verdict);
        Assert.Matches(@"^(\d+) of the \1 jobs that were accepted in this scenario were still waiting", result.Costs[^2].Text);
    }

    [Theory]
    [InlineData(Fetch.Blocking, "RPUSH jobs")]
    [InlineData(Fetch.SharedScript, "script jobs")]
    [InlineData(Fetch.Stream, "XADD jobs")]
    internal void Worker_ThatIsUndeclaredAndNeverStarts_IsNotJudged(Fetch fetch, string push)
    {
        var app = Sound with { Fetch = fetch, Wait = 1 };

        var missing = SimulatedTest.Run(app with { Defect = Defect.NeverStarts });

        Assert.Equal((Verdict.NotJudged, Verdict.Passed), (missing.Verdict, SimulatedTest.Run(app).Verdict));
        Assert.Matches($"^Doubt: No worker took .* with {push}.\n.*--worker .*--no-worker", Assert.Single(missing.Doubts).Text);
    }

    [Theory]
    [InlineData(Shape.Producer, Defect.None, true, Verdict.Passed)]
    [InlineData(Shape.Producer, Defect.None, false, Verdict.Passed)]
    [InlineData(Shape.Producer, Defect.Drops, true, Verdict.Failed)]
    [InlineData(Shape.Producer, Defect.Drops, false, Verdict.NotJudged)]
    [InlineData(Shape.Queue, Defect.Hangs, true, Verdict.Failed)]
    internal void NoWorker_ExcusesOnlyTheUntakenJobs(Shape shape, Defect defect, bool hasId, Verdict verdict)
    {
        var seen = SimulatedTest.Run(Sound with { Shape = shape, Defect = defect, HasId = hasId }).Seen!;

        Assert.Equal(verdict, new Judge(new(seen with { Options = seen.Options with { ExpectsNoWorker = true } })).Decide().Verdict);
    }

    [Theory]
    [InlineData("GET", Verdict.Passed)]
    [InlineData("POST", Verdict.NotJudged)]
    internal void Request_WithoutAnIdThatReadsAndSkipsItsWrite_IsACacheOnlyIfItIsAGet(string method, Verdict verdict) =>
        Assert.Equal(verdict, SimulatedTest.Run(Sound with { Shape = Shape.Cache, HasId = false }, method).Verdict);

    [Fact]
    public void Writes_ThatAreMissing_AreADoubt_AlsoBesideACheckDuringTheFault()
    {
        var seen = SimulatedTest.Run(Sound with { HasId = false, Defect = Defect.Drops }).Seen!;

        var result = new Judge(new(seen with { Options = seen.Options with { CheckDuring = "true" } })).Decide();

        Assert.StartsWith("Writes are missing", Assert.Single(result.Doubts).Observed, StringComparison.Ordinal);
    }

    [Fact]
    public void Writes_ThatAreStillMissing_AreAwaitedUntilTheLimit()
    {
        var seen = SimulatedTest.Run(Sound with { HasId = false, Defect = Defect.Drops }).Seen!;

        Assert.InRange(seen.Now - seen.ReturnedAt, seen.BackWithin, 2 * seen.BackWithin);
    }

    [Theory]
    [InlineData(Defect.None, Verdict.Passed)]
    [InlineData(Defect.Exits, Verdict.Passed)]
    [InlineData(Defect.Hangs, Verdict.Failed)]
    [InlineData(Defect.PausesTooLong, Verdict.Failed)]
    [InlineData(Defect.NeverStarts, Verdict.NotJudged)]
    internal void Worker_ThatIsDeclaredAndLate_GetsItsStartTimeOnlyAfterAnExit(Defect defect, Verdict verdict) =>
        Assert.Equal(verdict, SimulatedTest.Run(Sound with { IsDeclared = true, StartDelay = 20, Pause = 10, Defect = defect }).Verdict);

    [Theory]
    [InlineData("GET", Verdict.Passed)]
    [InlineData("POST", Verdict.Failed)]
    internal void Request_ThatReadsAndSkipsItsWrite_IsACacheOnlyIfItIsAGet(string method, Verdict verdict) =>
        Assert.Equal(verdict, SimulatedTest.Run(Sound with { Shape = Shape.Cache }, method).Verdict);

    [Fact]
    public void Messages_ThatReachedNoSubscriber_AreACost()
    {
        var result = SimulatedTest.Run(Sound with { Fetch = Fetch.Subscription });

        Assert.Equal(Verdict.Passed, result.Verdict);
        Assert.Matches(@"^[3-5] of \d+ published messages reached no subscriber", result.Costs[^2].Text);
    }

    [Fact]
    public void Messages_ThatAreDropped_AreADoubt_AndPassWithTheIgnoreThatItNames()
    {
        var app = Sound with { Fetch = Fetch.Subscription, HasId = false, Defect = Defect.Drops };

        var ignored = SimulatedTest.Run(new SimulatedApp(app, app.GetOptions(["app"], port: 80) with { Ignored = ["PUBLISH jobs"] }));

        Assert.EndsWith("--ignore 'PUBLISH jobs'.", Assert.Single(SimulatedTest.Run(app).Doubts).Remedy, StringComparison.Ordinal);
        Assert.Equal(Verdict.Passed, ignored.Verdict);
    }

    [Theory]
    [InlineData(20, 0)]
    [InlineData(0.2, 6)]
    public void Worker_ThatIsTooRareOrTooLate_IsNotJudged(double wait, double startDelay)
    {
        var result = SimulatedTest.Run(Sound with { Wait = wait, StartDelay = startDelay });

        Assert.Equal(Verdict.NotJudged, result.Verdict);
        Assert.Matches("^Doubt: LPOP jobs may be a worker.*\n.*--learn", Assert.Single(result.Doubts).Text);
    }

    [Fact]
    public void Url_WhoseIdIsInNoWrite_IsNotJudged()
    {
        var seen = SimulatedTest.Run(Sound).Seen!;
        var baseline = seen.Baseline with { Urls = [seen.Baseline.Urls[0] with { WritesTokens = false }] };

        Assert.Equal(Verdict.NotJudged, new Judge(new(seen with { Baseline = baseline })).Decide().Verdict);
    }

    [Fact]
    public void Restart_ForgetsNothing_AndLoosensOnlyTheNamesThatHaveChanged()
    {
        var baseline = new Baseline(
            [new(new Activity(ActivityKind.Command, "LPOP", "jobs:mail")), new(new Activity(ActivityKind.Command, "SET", "worker:ada"))],
            []);

        var restarted = baseline.ForNewProcess([new(baseline.Expectations[0].Activity, 0, 1, default)]);

        Assert.Equal(["LPOP jobs:mail", "SET worker*"], restarted.Expectations.Select(expected => expected.Name));
    }
}
