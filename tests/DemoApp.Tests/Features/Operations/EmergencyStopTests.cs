using System.Net;
using System.Runtime.CompilerServices;
using DemoApp.Features.Operations.Engine;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;
using DemoApp.Tests.Features.Operations.FailureMatrix;
using Xunit;

namespace DemoApp.Tests.Features.Operations;

[CiTier]
public sealed class EmergencyStopTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Stop_ThatIsLiftedWhileTheWatchStillReportsIt_StaysLifted()
    {
        await using var lab = await TestLab.StartAsync();
        var (stop, records) = (lab.Replica.Get<EmergencyStop>(), lab.Replica.Get<ClusterRecords>());
        await stop.SetAsync("presenter", null, Ct);
        await lab.UntilAsync("the stop's record", () => records.Find("demoapp-stop") is not null);

        await OvertakeAsync(
            lab.Replica.Log,
            first: () => records.PutAsync("demoapp-other", "other", [new("key", "value")], Ct),
            second: () => stop.LiftAsync("presenter", Ct));

        await lab.UntilAsync("the end of the stop's record", () => records.Find("demoapp-stop") is null);
        Assert.Null(lab.Replica.Log.Stop);
    }

    [Fact]
    public async Task Stop_ThatCannotBeWritten_IsRetriedOnlyUntilItIsKept()
    {
        await using var lab = await TestLab.StartAsync();
        var (stop, isForbidden) = (lab.Replica.Get<EmergencyStop>(), false);
        lab.Replica.Intercept = (_, request, _, send) => isForbidden && request.Method != HttpMethod.Get
            ? Task.FromResult(new HttpResponseMessage(HttpStatusCode.Forbidden) { Content = new StringContent("forbidden") })
            : send();

        foreach (var reason in new[] { "the first reason", "a later reason" })
        {
            isForbidden = true;
            Assert.False((await stop.SetAsync("presenter", reason, Ct)).Kept);
            isForbidden = false;

            await lab.UntilAsync("the stop's record", () => lab.Replica.Log.Stop is { Kept: true }, within: TimeSpan.FromSeconds(30));
            await Until.SeenAsync("the end of the retries", () => lab.Clock.PeriodicTimers, timers => timers == 0);
        }
    }

    /// <summary>Stalls the thread that the first call sends to the log, as a busy machine may, and lets the second call pass it.</summary>
    private static Task OvertakeAsync(OperationLog log, Func<Task> first, Func<Task> second)
    {
        lock (GetGate(log))
        {
            var stalled = Task.Run(first);
            Pause();
            GetGate(log) = new();
            var passing = Task.Run(second);
            Pause();
            return Task.WhenAll(stalled, passing);
        }

        // A pause that is too short only misses the order, and fails no test.
        static void Pause() => Task.Delay(TimeSpan.FromSeconds(1), TimeProvider.System, Ct).Wait(Ct);
    }

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "gate")]
    private static extern ref Lock GetGate(OperationLog log);
}
