using DemoApp.Features.Operations.Engine;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Operations.Storage;
using DemoApp.Kubernetes;
using DemoApp.Tests.Running;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace DemoApp.Tests.Features.Operations;

/// <summary>What other operations, the stop and stale data forbid, whatever the kind of the request.</summary>
public sealed class OperationGuardsTests(RunningApplication program) : IClassFixture<RunningApplication>
{
    private readonly OperationLog log = new();
    private ObservedState world = Worlds.Of(Worlds.Seen("a"), Worlds.Seen("b"));

    [Fact]
    public async Task AcceptedBreak_CountsBeforeItIsObserved()
    {
        var request = new BreakRequest(["a"]);
        Assert.Null(await RefusalAsync(request));

        world = world with { AllOperations = [request.Draft(world).Begin("1", request.Kind, "presenter", null, DateTimeOffset.UnixEpoch)] };

        Assert.Equal("Already running", await RefusalAsync(request));
        Assert.Equal("Last healthy cluster", await RefusalAsync(new BreakRequest(["b"])));
    }

    [Fact]
    public void LastClusterThatServes_NeedsItsName_AlthoughNoneIsHealthy()
    {
        var risks = BreakRisks.LastCluster(["a"], Worlds.Of(Worlds.Cluster("a", state: "Error")));

        Assert.Equal("a", Assert.Single(risks).Cluster);
    }

    [Fact]
    public async Task Stop_AllowsOnlyWhatHeals()
    {
        log.Say(new(DateTimeOffset.UnixEpoch, "presenter", null, Kept: true));

        Assert.Equal("Emergency stop", await RefusalAsync(new BreakRequest(["a"])));
        Assert.Null(await RefusalAsync(ResetKind.Request));
    }

    [Fact]
    public async Task StaleData_AllowsNoFailure_EvenIfConfirmed()
    {
        world = Worlds.Of(Worlds.Seen("a") with { Stale = [new("pods", null, "timed out")] }, Worlds.Seen("b"));

        Assert.Equal("Stale data", await RefusalAsync(new BreakRequest(["a"], Confirm: "a")));
        Assert.Null(await RefusalAsync(ResetKind.Request));
    }

    [Fact]
    public async Task Stop_OfAnotherReplica_IsFollowedUntilItIsLifted()
    {
        var ct = TestContext.Current.CancellationToken;
        var (records, operations) = (program.Services.GetRequiredService<ClusterRecords>(), program.Services.GetRequiredService<OperationLog>());

        await records.CreateAsync("demoapp-stop", "stop", [], ct);
        await Until.SeenAsync("the stop", () => Task.FromResult(operations.Stop), stop => stop is not null);
        await records.DeleteAsync("demoapp-stop", ct);

        await Until.SeenAsync("no stop", () => Task.FromResult(operations.Stop), stop => stop is null);
    }

    private async Task<string?> RefusalAsync(OperationRequest request)
    {
        await program.Services.GetRequiredService<ClusterRecords>().Listed;
        return new OperationGuards(log, program.Services.GetRequiredService<OperationRegistry>()).Draft(request, world).Refusal?.Title;
    }
}
