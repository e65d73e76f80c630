using DemoApp.Features.Diagnosis;
using DemoApp.Features.Drill;
using DemoApp.Features.Operations.Engine;
using DemoApp.Features.Operations.Kinds.Faults;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Reports.Findings;
using DemoApp.Features.Reports.Runs;
using DemoApp.Tests.Features.Operations;
using DemoApp.Tests.Features.Reports.Runs;
using DemoApp.Tests.Running;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Findings;

/// <summary>Each test has its own lab, and scripted runs and drills, so that a round has only the incident that the test states.</summary>
[CiTier]
public sealed class FindingRoundsTests : IAsyncLifetime
{
    private const string Cluster = "demo-clustera";

    private readonly RunningApplication program = new();
    private readonly DrillStore drills = new(folder: null, NullLogger.Instance);
    private readonly OperationLog log = new();

    private RunBook runs = null!;
    private FindingRounds rounds = null!;
    private FindingService findings = null!;

    public async ValueTask InitializeAsync()
    {
        await program.InitializeAsync();
        var options = new CauseOptions { Hidden = true };
        var story = new HiddenStory(options, log);
        runs = Create<RunBook>();
        rounds = Create<FindingRounds>(options, story, drills, runs);
        findings = Create<FindingService>(story, rounds, runs);
    }

    public ValueTask DisposeAsync() => program.DisposeAsync();

    [Fact]
    public async Task Fault_WithoutARun_TakesFindings_AndIsTheAnswer()
    {
        var engine = program.Services.GetRequiredService<OperationEngine>();
        var states = program.Services.GetRequiredService<ObservedStates>();
        await Until.TrueAsync("Chaos Mesh", () => states.Current.Cluster(Cluster).Chaos.MayCreate);
        var fault = await engine.StartAsync(new FaultRequest([Cluster], "slow"), new("anna"), null, TestContext.Current.CancellationToken);
        await Until.TrueAsync("the operation's end", () => !program.Services.GetRequiredService<OperationRunner>().IsExecuting(fault.Id));
        await Until.TrueAsync("the round", () => rounds.Current.Open);

        var receipt = findings.Submit(new Finding(Cluster, "The network is slow.", "fault"), address: null);
        var revealed = rounds.Reveal();

        Assert.StartsWith("When the presenter reveals the answer", receipt.Next, StringComparison.Ordinal);
        Assert.Equal($"The cause was a network fault between shop and database in {Cluster}.", revealed.Answer);
        Assert.Equal("right", Assert.Single(revealed.Findings).Verdict);
    }

    [Fact]
    public void Outage_WithoutAnObservedCause_SaysSoInItsAnswer_AlsoAfterItsEnd()
    {
        var clusters = new Dictionary<string, ClusterDiagnosis>();
        runs.Step(RunPlay.Input("0 see a b".Split(' '), clusters), []);
        runs.Step(RunPlay.Input("4 see a!silent b".Split(' '), clusters), []);

        var revealed = rounds.Reveal();
        runs.Stop(RunPlay.Zero.AddSeconds(10));

        Assert.Equal("DemoApp did not see what caused this outage.", revealed.Answer);
        Assert.Equal((revealed.Id, revealed.Answer), (rounds.Current.Id, rounds.Current.Answer));
    }

    [Fact]
    public void Drill_KeepsItsFindings_AndHasTheAnswerOfItsScript()
    {
        var setup = new Setup(Cluster, "b", "name", IsSlow: false, []);
        var script = Incidents.Find(1).Script(new(setup, Worlds.Of(Worlds.Seen(Cluster), Worlds.Seen("b"))));
        drills.Begin(new("id", 1, setup, script, new("id", Incidents.Find(1).Causes(setup))) { Status = DrillStatus.Running });
        log.Learn(new("id", new DrillKind(), OperationStatus.Running, [Cluster], DateTimeOffset.UnixEpoch, null, "anna", [], ""));

        var receipt = findings.Submit(new Finding(Cluster, "Nobody ran rladmin.", "break"), address: null);

        Assert.StartsWith("When the drill is over", receipt.Next, StringComparison.Ordinal);
        Assert.Equal("right", Assert.Single(drills.Last!.Round.Findings).Verdict);
        Assert.Equal(script.Cause, rounds.Reveal().Answer);
    }

    private T Create<T>(params object[] arguments) => ActivatorUtilities.CreateInstance<T>(program.Services, arguments);
}
