using System.Collections.Concurrent;
using System.Collections.Immutable;
using DemoApp.Features.Operations.Engine;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;
using DemoApp.Platform.Targets;
using DemoApp.Redis;
using DemoApp.Redis.Probing;
using Microsoft.Extensions.Logging.Abstractions;
using Xunit;

namespace DemoApp.Tests.Features.Operations;

public sealed class OperationRunTests
{
    private const string Kubeconfig = """
        current-context: none
        contexts: [{name: none, context: {cluster: none, user: none}}]
        clusters: [{name: none, cluster: {server: "http://127.0.0.1:1"}}]
        users: [{name: none, user: {token: none}}]
        """;

    [Fact]
    public async Task Lane_ThatFails_StopsTheLanesThatWaitForIt_AndNoOthers()
    {
        var (reports, _) = await RunAsync(
            new OperationStep("a", "a fails", "a fails") { Act = (_, _) => throw new InvalidOperationException("no quorum") },
            Succeeds("a", "a goes on"),
            WaitsFor("a", lane: "b"),
            Succeeds("b", "b goes on"),
            WaitsFor("b", lane: "c"),
            Succeeds("d", "d is independent"));

        Assert.Equal(
            [
                "a fails: failed, no quorum",
                "b waits: pending, stopped, because a step in a failed",
                "c waits: pending, stopped, because a step in a failed",
                "d is independent: succeeded, done",
            ],
            reports);
    }

    [Fact]
    public async Task Step_ThatThePlanDidNotList_DoesNotAct()
    {
        var (reports, _) = await RunAsync(
            Succeeds("a", "idle") with { IsIdle = true }, Succeeds("a", "conditional") with { IsIdle = true, IsConditional = true });

        Assert.Equal(["idle: skipped, ", "conditional: succeeded, done"], reports);
    }

    [Fact]
    public async Task Rollback_CoversTheStepsThatBegan_InEveryLane()
    {
        var (_, restored) = await RunAsync(
            Undoable("a", "first"), new OperationStep("a", "fails", "fails") { Act = (_, _) => throw new InvalidOperationException("refused") },
            Undoable("a", "never began"), Undoable("b", "other lane"));

        Assert.Equal("other lane. first", restored);

        static OperationStep Undoable(string lane, string name) =>
            Succeeds(lane, name) with { Rollback = (_, _) => Task.FromResult<string?>(name) };
    }

    [Theory]
    [InlineData(true, "patch: failed, no reply. The request may have taken effect")]
    [InlineData(false, "patch: failed, no reply.")]
    public async Task Step_WhoseCallFails_SaysWhetherItMayHaveTakenEffect(bool isReplyLost, string report)
    {
        var error = new ApiAnswerException("no reply.") { IsReplyLost = isReplyLost };

        var (reports, _) = await RunAsync(new OperationStep("a", "patch", "patch") { Act = (_, _) => throw error });

        Assert.Equal(report, Assert.Single(reports));
    }

    [Theory]
    [InlineData(null, "wait: failed, no controller runs")]
    [InlineData("waiting for a pod", "wait: failed, timed out after 0 s, waiting for a pod")]
    public async Task Step_ThatTimesOut_NamesItsObstacle_IfItSeesOne(string? obstacle, string report)
    {
        var (reports, _) = await RunAsync(new OperationStep("a", "wait", "wait")
        {
            Check = (_, _) => StepProgress.Waits(),
            Obstacle = _ => obstacle,
            Timeout = new(TimeSpan.Zero, "no controller runs"),
        });

        Assert.Equal(report, Assert.Single(reports));
    }

    private static OperationStep Succeeds(string lane, string name) =>
        new(lane, name, name) { Act = (_, _) => Task.FromResult(StepProgress.Done("done")) };

    private static OperationStep WaitsFor(string other, string lane) =>
        new(lane, "wait", $"{lane} waits") { Check = (_, _) => StepProgress.Goes("waiting") with { BlockedBy = other } };

    /// <returns>The last report of each step that has one, and the outcome of a rollback.</returns>
    private static async Task<(string[] Reports, string? Restored)> RunAsync(params ImmutableArray<OperationStep> steps)
    {
        var (time, loggers) = (TimeProvider.System, NullLoggerFactory.Instance);
        var options = new TestdbOptions { Sites = [new("a", "127.0.0.1:1", null, null)] };
        var monitor = new TestdbMonitor(options, time, NullLogger<TestdbMonitor>.Instance);

        // None of these services is started, so they connect to nothing.
        var kubeconfig = Path.GetTempFileName();
        await File.WriteAllTextAsync(kubeconfig, Kubeconfig, TestContext.Current.CancellationToken);
        using var apis = new ClusterApis(
            [.. steps.Select(step => new ClusterConfig(step.Lane, kubeconfig, null, "redis", "rec", "testdb")).Distinct()], time);
        using var clusters = new ClusterWatchers(apis, time, NullLogger<ClusterWatcher>.Instance);
        File.Delete(kubeconfig);
        using var sites = new TestdbSites(options, monitor, time, loggers);
        using var replication = new ReplicationWatch(sites, monitor, null!, options, time, loggers);
        var states = new ObservedStates(
            clusters, apis, monitor, sites, replication, new(clusters, monitor, sites, _ => null, time), new(), options, time,
            services: null!, new(TargetKind.Lab, []), new());
        var reports = new ConcurrentDictionary<int, string>();
        var run = new OperationRun(
            steps, [.. steps.Select(step => step.Pending)], again: false, states,
            (index, status, progress) => reports[index] = $"{steps[index].Name}: {status.Name()}, {progress.Detail}", time);

        var running = run.RunAsync(TestContext.Current.CancellationToken);
        await Until.TrueAsync(
            "the run's end",
            () =>
            {
                // Waiting steps are checked on every new state, and every probe makes one.
                monitor.Observe(new("a", "testdb", ""), new(TestdbStatus.Serving, TimeSpan.Zero, null));
                return running.IsCompleted;
            },
            () => reports.Values);
        Assert.Equal(reports.Values.Count(report => report.Contains(": failed", StringComparison.Ordinal)), (await running).Length);
        return ([.. reports.OrderBy(report => report.Key).Select(report => report.Value)], (await run.RollBackAsync()).Summary);
    }
}
