using DemoApp.Tester.Verdicts;
using DemoApp.Tester.Wire;
using Xunit;

namespace DemoApp.Tester.Tests.Generated;

/// <summary>What the result says about the writes of simulated services.</summary>
public sealed class LedgerTests
{
    private static readonly ServiceStep Order = new(StepKind.Record, "order:*", OnError.Outbox);
    private static readonly ServiceStep Job = new(StepKind.Push, GeneratedService.Queue, OnError.Outbox);
    private static readonly ServiceStep Visit = new(StepKind.Count, "visits", OnError.Outbox);
    private static readonly ServiceStep Result = new(StepKind.Record, "result:*", OnError.Outbox) { Sender = Sender.Worker };

    [Fact]
    public void Job_ThatIsDroppedBesideAStoredOrder_Fails() => Assert.Matches(
        @"^25 accepted writes were lost: .* in RPUSH jobs .* add --ignore 'RPUSH jobs'\.$",
        Assert.Single(Run(new(1, HasId: true, Page(Order, Drop(Job)))).Failures));

    [Fact]
    public void Record_ThatIsDroppedAfterAWriteThatAGaugeReads_Fails() => AssertLost(
        "SET order:*", new(1, HasId: true, Page(new(StepKind.Member, "orders", OnError.Outbox), Drop(Order))) { Gauge = "orders" });

    [Fact]
    public void Message_ThatIsDroppedBesideAStoredOrder_Fails() =>
        AssertLost("PUBLISH news", new(1, HasId: true, Page(Order, new(StepKind.Publish, "news", OnError.Drop))));

    [Theory]
    [InlineData(StepKind.Claim)]
    [InlineData(StepKind.Rotate)]
    internal void Key_ThatIsSetIfAbsentAndStays_IsNoLock(StepKind kind) =>
        AssertLost("SETNX key:*", new(1, HasId: true, Page(Order, new(kind, "key:*", OnError.Drop))));

    [Fact]
    public void Record_ThatIsDroppedAfterTheWorkerBesideItHasTheJob_DoesNotPass() =>
        Assert.NotEqual(Verdict.Passed, Run(new(1, HasId: true, Page(Job, Drop(Order)))).Verdict);

    [Theory]
    [InlineData(StepKind.Count, "INCR")]
    [InlineData(StepKind.Publish, "PUBLISH")]
    internal void Event_ThatAGetDropsAfterAMiss_IsNoFill(StepKind kind, string command)
    {
        var page = Page(new(StepKind.Cache, "page:*", OnError.Drop), new(kind, "views", OnError.Drop) { Lookup = Lookup.Miss });

        var result = Run(new(1, HasId: false, page) { IsGet = true });

        Assert.EndsWith($"succeeded without {command} views.", Assert.Single(result.Doubts).Observed, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true, 0.19)]
    [InlineData(false, 0.19)]
    [InlineData(true, 0.9)]
    public void Result_ThatAWorkerDrops_IsADoubt_AndOneThatWaitsInItsBacklogIsNot(bool isDeclared, double jobTime)
    {
        var service = new GeneratedService(1, HasId: true, Page(Job, Result)) { IsDeclared = isDeclared, JobTime = jobTime };

        var lossy = Run(service with { Pages = [Page(Job, Drop(Result))] });

        Assert.Equal("Checked by {id}: RPUSH jobs, SET result:*.", GetCoverage(service));
        Assert.Equal(
            "Writes are missing for 1 successful request to http://app/0/{id}. "
            + "Before the fault, each request led to 1 write with its {id} (SET result:*).",
            Assert.Single(lossy.Doubts).Observed);
    }

    [Theory]
    [InlineData(0.7)]
    [InlineData(2)]
    public void Batches_ThatAreRetried_Pass_AndThoseThatAreDroppedFail(double batchTime)
    {
        var member = new ServiceStep(StepKind.Member, "ids", OnError.Outbox) { Sender = Sender.Batch };
        var service = new GeneratedService(1, HasId: true, Page(member)) { BatchTime = batchTime };

        Assert.Equal("Checked by {id}: SADD ids.", GetCoverage(service));
        Assert.Equal(Verdict.Failed, Run(service with { Pages = [Page(Drop(member))] }).Verdict);
    }

    [Fact]
    public void Writes_ThatAreDroppedBesideAnHonestUrl_AreADoubt() => Assert.Matches(
        @"^Writes are missing: at least 2[2-5] requests succeeded without SET order:\*\.$",
        Assert.Single(Run(new(1, HasId: false, Page(Drop(Order)), Page(Visit with { OnError = OnError.Fail }))).Doubts).Observed);

    [Fact]
    public void Writes_ThatEachRequestMakesTwice_AreMissedInRequests() => Assert.Matches(
        "at least 2[2-5] requests", Assert.Single(Run(new(1, HasId: false, Page(Drop(Order) with { Times = 2 }))).Doubts).Observed);

    [Fact]
    public void RateLimiter_ThatFailsOpen_IsToldOfIgnore_AndPassesWithIt()
    {
        var service = new GeneratedService(1, HasId: true, Page(new(StepKind.Count, "rate:*", OnError.Drop), Order));

        Assert.Equal("If this write may be lost, add --ignore 'INCR rate:*'.", Assert.Single(Run(service).Doubts).Remedy);
        Assert.Equal(
            "Checked by {id}: SET order:*.\nNot owed: INCR rate:* (--ignore).", GetCoverage(service with { Ignored = ["INCR rate:*"] }));
    }

    [Theory]
    [InlineData(StepKind.Cache, true, "SETEX page:* (a cache's fill); DEL lock:*, SETNX lock:* (a released lock)")]
    [InlineData(StepKind.TaggedCache, true, "SETEX page:*, ZADD tags (a cache's fill); DEL lock:*, SETNX lock:* (a released lock)")]
    [InlineData(StepKind.SlidingCache, false,
        "SETEX page:* (a cache's fill); DEL lock:*, SETNX lock:* (a released lock); GETEX page:* (an expiry or a trim)")]
    internal void Cache_WithALock_PassesWithNoFlag_AndItsWritesAreNamed(StepKind kind, bool hasId, string excused)
    {
        var page = Page(new(StepKind.Lock, "lock:*", OnError.Drop), new(kind, "page:*", OnError.Drop));

        Assert.Equal($"Not owed: {excused}.", GetCoverage(new(1, hasId, page) { IsGet = true }));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void SecondQueue_ThatNobodyReads_IsADoubt(bool isDeclared) => Assert.Equal(
        "No worker took what the application queued with RPUSH invoices.",
        Assert.Single(Run(new(1, HasId: true, Page(Job, Job with { Key = "invoices" })) { IsDeclared = isDeclared }).Doubts).Observed);

    [Theory]
    [InlineData(Sender.Worker, true, "which a worker sends without each request's {id}", 28, "verify it with --check")]
    [InlineData(Sender.Worker, false, "which may be a worker's, and lacks the {id}", 28, "start the worker with --worker")]
    [InlineData(Sender.Batch, true, "which is also sent while no request runs, and lacks the {id}", 33, "verify it with --check")]
    internal void Write_ThatIsNotFollowed_GetsItsCauseAndARemedy(Sender sender, bool isDeclared, string cause, int max, string remedy)
    {
        var page = Page(Job, Visit with { Sender = sender });
        var service = new GeneratedService(1, HasId: true, page) { IsDeclared = isDeclared, BatchTime = 1.2 };

        Assert.Equal(
            $"Checked by {{id}}: RPUSH jobs.\nNot checked: INCR visits, {cause}. That can hide the lost writes of up to {max} requests.\n"
            + $"If it matters, let it carry the request's {{id}}, or {remedy}.",
            GetCoverage(service));
    }

    [Fact]
    public void Count_AfterAPush_IsFollowedBesideADeclaredWorker() => Assert.Equal(
        "Checked by {id}: RPUSH jobs. Only counted: INCR visits.",
        GetCoverage(new(1, HasId: true, Page(Job, Visit)) { IsDeclared = true }));

    [Fact]
    public void Total_BesideFailedRequests_StatesItsTolerance() => Assert.Equal(
        "Only counted: INCR visits, which can hide up to 1 lost write.",
        GetCoverage(new(1, HasId: false, Page(Visit with { OnError = OnError.Fail }))));

    [Fact]
    public void Write_ThatARequestRepeatsWithItsId_IsOwedAsOften()
    {
        var seen = Run(new(1, HasId: true, Page(Order with { Times = 2 }))).Seen!;
        var lost = seen.Exchanges.First(write => write.SentAt > seen.ReturnedAt);

        var result = new Judge(new(seen with { Exchanges = [.. seen.Exchanges.Where(write => !ReferenceEquals(write, lost))] })).Decide();

        Assert.Matches(@"for 1 successful request .* led to 2 writes with its {id}", Assert.Single(result.Doubts).Observed);
    }

    [Fact]
    public void OneLostWrite_IsNotHiddenByTheOpenRequestsOfASlowPage()
    {
        var seen = Run(new(1, HasId: false, new ServicePage(0.7, Visit))).Seen!;
        var lost = seen.Exchanges.First(write => write.SentAt > seen.ReturnedAt);

        var status = new RecoveryStatus(seen with { Exchanges = [.. seen.Exchanges.Where(write => !ReferenceEquals(write, lost))] });

        Assert.Equal((true, false), (status.NeedsPause, new Judge(status).IsComplete));
    }

    [Fact]
    public void Ledger_OfANewProcess_KeepsANameUntilItHasChanged()
    {
        var baseline = Run(new(1, HasId: false, Page(Visit with { Key = "visits:ada" }))).Seen!.Baseline;

        var renamed = new Exchange(new(ActivityKind.Command, "INCR", "visits:bob"), 0, 0, default);
        var cold = Assert.Single(baseline.ForNewProcess([]).Ledger.Entries).Write;

        Assert.Equal(("INCR visits:ada", true), (cold.Name, cold.Matches(renamed)));
        Assert.Equal("INCR visits*", Assert.Single(baseline.ForNewProcess([renamed]).Ledger.Entries).Write.Name);
    }

    [Fact]
    public void Record_ThatIsReplayedWithAnotherCommand_HasArrived() =>
        Assert.Equal("Checked by {id}: SET order:*.", GetCoverage(new(1, HasId: true, Page(Order with { Replay = Replay.OtherCommand }))));

    [Theory]
    [InlineData(Replay.OtherKey)]
    [InlineData(Replay.Expire)]
    [InlineData(Replay.Delete)]
    internal void Record_WhoseReplayDoesNotStoreItUnderItsKey_IsLost(Replay replay) =>
        AssertLost("SET order:*", new(1, HasId: true, Page(Order with { Replay = replay })));

    [Fact]
    public void Write_ThatEachRequestMakesAnyway_StandsInForNoOtherOnItsKey()
    {
        var seen = Run(new(1, HasId: true, Page(Order with { Kind = StepKind.Claim }))).Seen!;
        var lost = seen.Exchanges.First(write => write.SentAt > seen.ReturnedAt && write.IsScript);

        var result = new Judge(new(seen with { Exchanges = [.. seen.Exchanges.Where(write => !ReferenceEquals(write, lost))] })).Decide();

        Assert.EndsWith("(script update order:*).", Assert.Single(result.Doubts).Observed, StringComparison.Ordinal);
    }

    private static ServiceStep Drop(ServiceStep step) => step with { OnError = OnError.Drop };

    private static ServicePage Page(params ServiceStep[] steps) => new(0, steps);

    private static ScenarioResult Run(GeneratedService service) => SimulatedTest.Run(new SimulatedService(service));

    private static string GetCoverage(GeneratedService service)
    {
        var result = Run(service);
        Assert.Equal(Verdict.Passed, result.Verdict);
        return string.Join('\n', new CoverageRules(new(result.Seen!)).Describe().Select(cost => cost.Text));
    }

    private static void AssertLost(string write, GeneratedService service) =>
        Assert.Contains($"had not reached Redis in {write} ", Assert.Single(Run(service).Failures), StringComparison.Ordinal);
}
