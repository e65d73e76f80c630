using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Kinds.Labs;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;
using DemoApp.Tests.Running;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace DemoApp.Tests.Features.Operations.Kinds.Labs;

/// <summary>The rounds run on a real lab. Each test plays the pass over the objects.</summary>
[CiTier]
public sealed class RestoreLoopTests(RunningApplication program) : IClassFixture<RunningApplication>
{
    private const string A = "demo-clustera";

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    private ObservedStates States => program.Services.GetRequiredService<ObservedStates>();

    [Fact]
    public async Task Drift_ThatAlwaysReturns_EndsTheLoopAfterTwentyRounds()
    {
        await SettleAsync();
        var writes = 0;
        var loop = new RestoreLoop(States, new(), TimeProvider.System)
        {
            ReportStep = (step, status, _) => writes += (step.Lane, step.Id, status) == (A, "patch-route", StepStatus.Succeeded) ? 1 : 0,
        };

        var end = await loop.RunAsync(RerouteAsync, Ct);

        Assert.Equal(StepProgress.Failed($"the lab still differs after 20 attempts. The shop in {A} uses testdb-federated."), end);
        Assert.Equal(20, writes);
    }

    [Fact]
    public async Task Object_ThatDoesNotComeBack_IsNamedAfterHalfTheDeadline()
    {
        var loop = new RestoreLoop(States, new() { Deadline = TimeSpan.FromSeconds(2) }, TimeProvider.System);

        var end = await loop.RunAsync((_, _) => Task.FromResult(StepProgress.Waits("the rec in a")), Ct);

        Assert.Equal(StepProgress.Failed("timed out after 1 s, waiting for the rec in a"), end);
    }

    [Fact]
    public async Task Reset_OfAChangeAfterItsPlan_NamesTheStepThatThePlanLeftOut()
    {
        await SettleAsync();
        var world = States.Current with { Inventory = await ResetKind.Request.Kind.InspectAsync(States, Ct) };
        var draft = ResetKind.Request.Draft(world);
        var log = new OperationLog();
        log.Begin(draft.Begin("1", ResetKind.Request.Kind, "anna", undoes: null, world.Now));
        await using var services = new ServiceCollection().AddSingleton(log).BuildServiceProvider();
        var rows = new ForecastRows(new(world, States.Commands(A), services) { Operation = "1" });
        var loop = new RestoreLoop(States, new(), TimeProvider.System) { ReportStep = rows.Report };
        var passes = 0;

        // The change comes after the first round, which has skipped its row.
        await loop.RunAsync((isDue, ct) => ++passes == 2 ? RerouteAsync(isDue, ct) : Task.FromResult(StepProgress.Done(null)), Ct);

        var ended = log.Find("1")! with { Status = OperationStatus.Succeeded, FinishedAt = world.Now.AddSeconds(1) };
        Assert.Equal($"Reset in 1 s. It also went beyond its plan: {A}: patch ConfigMap demoapp-route.", ended.Result);
    }

    private async Task<StepProgress> RerouteAsync(bool isRoundDue, CancellationToken ct)
    {
        await States.Commands(A).SetRouteAsync(ClusterConfig.Federated, ct);
        await Until.SeenAsync("the route", () => States.Current.Route(A).Service, service => service == ClusterConfig.Federated);
        return StepProgress.Done(null);
    }

    private async Task SettleAsync()
    {
        await States.Commands(A).SetRouteAsync(ClusterConfig.Own, Ct);
        await Until.SeenAsync(
            "a settled lab", () => StateDrift.Of(States.Current).FirstOrDefault() ?? States.Current.FindUnsettled(), why => why is null);
    }
}
