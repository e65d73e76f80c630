using System.Collections.Concurrent;
using System.Net;
using DemoApp.Features.Operations.Engine;
using DemoApp.Features.Operations.Kinds;
using Xunit;

namespace DemoApp.Tests.Features.Operations.FailureMatrix;

[CiTier]
public sealed class BackoffTests
{
    [Fact]
    public async Task Records_ThatMayNotBeWritten_AreTriedEverLessOften_ExceptTheStop_AndStoredOnceTheyMay()
    {
        await using var lab = await TestLab.StartAsync();
        var (isForbidden, writes) = (true, new ConcurrentQueue<string>());
        lab.Replica.Intercept = (cluster, request, body, send) =>
        {
            if (!isForbidden || ApiCall.From(cluster, request, body, Phase.Ended) is not { IsRecord: true, IsWrite: true } call)
            {
                return send();
            }
            writes.Enqueue(call.Target);
            return Task.FromResult(new HttpResponseMessage(HttpStatusCode.Forbidden) { Content = new StringContent("forbidden") });
        };
        var route = await lab.RunAsync(new RouteRequest("group", Scenario.A));
        await Until.TrueAsync("the end of the execution", () => !lab.Replica.Get<OperationRunner>().IsExecuting(route.Id));
        await lab.Replica.Get<EmergencyStop>().SetAsync("presenter", null, TestContext.Current.CancellationToken);
        await lab.AdvanceAsync(TimeSpan.FromSeconds(16));
        writes.Clear();

        var started = lab.Clock.GetTimestamp();
        await lab.UntilAsync("ten writes of the stop", () => writes.Count(target => target == "configmaps/demoapp-stop") >= 10);

        var seconds = lab.Clock.GetElapsedTime(started).TotalSeconds;
        Assert.InRange(writes.Count(target => target != "configmaps/demoapp-stop"), 0, 1 + (seconds / 8));
        isForbidden = false;
        await lab.UntilAsync("both records", () => lab.Replica.Log is { Stop.Kept: true } log && log.Find(route.Id)!.Kept);
    }
}
