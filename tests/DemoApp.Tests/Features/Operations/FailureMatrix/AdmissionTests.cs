using System.Net.Http.Json;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Engine;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Operations.Storage;
using DemoApp.Features.Talk.Stories;
using k8s;
using Xunit;
using static DemoApp.Tests.Features.Operations.FailureMatrix.Scenario;
using static DemoApp.Tests.Features.Operations.FailureMatrix.TestLab;

namespace DemoApp.Tests.Features.Operations.FailureMatrix;

/// <summary>The engine refuses a request whose plan alone would allow it.</summary>
[CiTier]
public sealed class AdmissionTests : IAsyncLifetime
{
    private static readonly RouteRequest Route = new("group", A);

    private TestLab lab = null!;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync() => lab = await StartAsync();

    public ValueTask DisposeAsync() => lab.DisposeAsync();

    [Fact]
    public async Task Right_ThatWasWithdrawnSinceThePlan_RefusesTheStart()
    {
        await lab.WaitAsync(lab.Replica.Engine.PlanAsync(Route, Presenter, Ct));
        lab.Replica.Intercept = async (_, request, _, send) =>
            request.RequestUri!.AbsolutePath.EndsWith("/selfsubjectaccessreviews", StringComparison.Ordinal)
                ? new() { RequestMessage = request, Content = JsonContent.Create(new { status = new { allowed = false } }) }
                : await send();

        var refusal = await RefusalAsync(Route, Presenter);

        Assert.Equal(403, refusal.Status);
        Assert.Empty(lab.Replica.Log.Current);
    }

    [Fact]
    public async Task Key_ReturnsItsOperation_AndRefusesEveryOtherRequest()
    {
        var started = await lab.WaitAsync(lab.Replica.Engine.StartAsync(Route, Presenter, "key", Ct));

        var repeated = await lab.WaitAsync(lab.Replica.Engine.StartAsync(Route, Presenter, "key", Ct));

        Assert.Equal(started.Id, repeated.Id);
        Assert.Equal(IdempotencyKeys.OtherRequest(started.Id), await RefusalAsync(new RouteRequest("group", B), Presenter, "key"));
        Assert.Equal(IdempotencyKeys.OtherRequest(started.Id), await RefusalAsync(new StoryRequest(), Presenter, "key"));
    }

    [Fact]
    public async Task Remedy_DuringAnEmergencyStop_StartsOnlyForAPerson()
    {
        await lab.Replica.Get<EmergencyStop>().SetAsync("presenter", null, Ct);

        var refusal = await RefusalAsync(ResetKind.Request, new("time limit") { IsAutomatic = true });

        Assert.Equal("Emergency stop", refusal.Title);
        await lab.RunAsync(ResetKind.Request);
    }

    [Fact]
    public async Task Inverse_ExistsOnlyForAKnownOperation()
    {
        var route = await lab.RunAsync(Route);

        Assert.Equal(new RouteRequest("testdb", A), lab.Replica.Engine.Inverse(route.Id));
        Assert.Equal(404, Assert.Throws<OperationRefusedException>(() => lab.Replica.Engine.Inverse("unknown")).Refusal.Status);
    }

    [Fact]
    public async Task PodKill_ThatWouldLoseTheQuorumOnceItHasItsLease_IsRefused()
    {
        var replica = lab.Replica;
        await lab.CordonAsync();
        replica.Intercept = async (cluster, request, body, send) =>
        {
            if (ApiCall.From(cluster, request, body, Phase.Admission) is { IsLease: true, IsWrite: true })
            {
                replica.Intercept = (_, _, _, next) => next();
                await lab.Home.CoreV1.DeleteNamespacedPodAsync($"{A}-2", Namespace, gracePeriodSeconds: 0, cancellationToken: Ct);
                await Until.TrueAsync("the lost pod", () => Quorum.Of(replica.State.Cluster(A)).Ready == 2);
            }
            return await send();
        };

        var refusal = await RefusalAsync(new KillPodsRequest(A, 1, Confirm: A), Presenter);

        Assert.Equal("The clusters have changed", refusal.Title);
    }

    private async Task<OperationRefusal> RefusalAsync(OperationRequest request, OperationCaller caller, string? key = null)
    {
        var start = lab.Replica.Engine.StartAsync(request, caller, key, Ct);
        return (await Assert.ThrowsAsync<OperationRefusedException>(() => lab.WaitAsync(start))).Refusal;
    }
}
