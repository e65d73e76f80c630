using System.Collections.Concurrent;
using System.Collections.Immutable;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Engine;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;
using DemoApp.Platform.Targets;
using DemoApp.Redis;
using DemoApp.Redis.Probing;
using Microsoft.Extensions.Logging.Abstractions;
using Xunit;

namespace DemoApp.Tests.Features.Operations;

public sealed class LanesTests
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
                "a fails: failed, an unexpected error [quoted: no quorum]",
                "b waits: pending, stopped, because the work in a failed",
                "c waits: pending, stopped, because the work in a failed",
                "d is independent: succeeded, done",
            ],
            reports);
    }

    [Fact]
    public async Task Check_ThatThrows_StopsTheLanesThatWaitForIt_AndReachesTheCaller()
    {
        var defect = new InvalidOperationException("a defect");
        var throws = new OperationStep("a", "throws", "throws") { Check = (_, _) => throw defect };

        var error = await Record.ExceptionAsync(() => RunAsync(throws, WaitsFor("a", lane: "b"), WaitsFor("b", lane: "c")));

        Assert.Same(defect, error);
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

        Assert.Equal("other lane. first", restored.Summary);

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

    /// <param name="checks">Each check takes one second, and sees a reverted change (?), waits (.) or sees the end (!).</param>
    [Theory]
    [InlineData("???!", "wait: succeeded, seen")]
    [InlineData("???.???!", "wait: succeeded, seen")]
    [InlineData("????!", "wait: failed, reverted")]
    public async Task Step_FailsOnlyIfItsChangeIsRevertedForThreeSecondsInARow(string checks, string report)
    {
        var (clock, remaining) = (new TestClock(), new Queue<char>(checks));

        var (reports, _) = await RunAsync(clock, new OperationStep("a", "wait", "wait") { Check = (_, _) => Check() });

        Assert.Equal(report, Assert.Single(reports));

        StepProgress Check()
        {
            clock.Advance(TimeSpan.FromSeconds(1));
            return remaining.Dequeue() switch
            {
                '?' => new(ProgressState.Reverted, "reverted"),
                '.' => StepProgress.Waits(),
                _ => StepProgress.Seen,
            };
        }
    }

    [Theory]
    [InlineData(29, "second is forbidden")]
    [InlineData(30, "a did not respond")]
    public async Task Rollback_NamesItsFirstError_AndGoesOn(int seconds, string error)
    {
        var clock = new TestClock();
        var restores = Succeeds("a", "restores") with { Rollback = (_, _) => Task.FromResult<string?>("restored") };

        var (_, rollback) = await RunAsync(clock, restores, Fails("first"), Fails("second"));

        Assert.Equal(new("restored", error), rollback);

        OperationStep Fails(string name) => Succeeds("a", name) with
        {
            Rollback = (_, _) =>
            {
                clock.Advance(TimeSpan.FromSeconds(seconds));
                throw new ApiAnswerException($"{name} is forbidden.");
            },
        };
    }

    private static OperationStep Succeeds(string lane, string name) =>
        new(lane, name, name) { Act = (_, _) => Task.FromResult(StepProgress.Done("done")) };

    private static OperationStep WaitsFor(string other, string lane) =>
        new(lane, "wait", $"{lane} waits") { Check = (_, _) => StepProgress.Progresses("waiting") with { BlockedBy = other } };

    /// <returns>The last report of each step that has one, and the outcome of a rollback.</returns>
    private static Task<(string[] Reports, Rollback Restored)> RunAsync(params ImmutableArray<OperationStep> steps) =>
        RunAsync(TimeProvider.System, steps);

    private static async Task<(string[] Reports, Rollback Restored)> RunAsync(
        TimeProvider clock, params ImmutableArray<OperationStep> steps)
    {
        var (time, loggers) = (TimeProvider.System, NullLoggerFactory.Instance);
        string[] names = [.. steps.Select(step => step.Lane).Distinct()];
        var options = new TestdbOptions { Sites = [.. names.Select(lane => new SiteConfig(lane, "127.0.0.1:1", null, null))] };
        var monitor = new TestdbMonitor(options, time, NullLogger<TestdbMonitor>.Instance);

        // Only the diagnosis is started, so these services connect to nothing.
        var kubeconfig = Path.GetTempFileName();
        await File.WriteAllTextAsync(kubeconfig, Kubeconfig, TestContext.Current.CancellationToken);
        using var apis = new ClusterApis(
            [.. names.Select(lane => new ClusterConfig(lane, kubeconfig, null, "redis", "rec", "testdb"))], time);
        using var clusters = new ClusterWatchers(apis, time, NullLogger<ClusterWatcher>.Instance);
        File.Delete(kubeconfig);
        using var sites = new TestdbSites(options, monitor, time, loggers);
        using var replication = new ReplicationWatch(sites, monitor, null!, options, time, loggers);
        var diagnosis = new DiagnosisService(clusters, monitor, sites, _ => null, time);
        await diagnosis.StartAsync(TestContext.Current.CancellationToken);
        var states = new ObservedStates(
            clusters, apis, monitor, sites, replication, diagnosis, new(), options, time, services: null!, new(TargetKind.Lab, []), new());
        var reports = new ConcurrentDictionary<int, string>();
        var lanes = Lanes.Create(
            steps, states, (step, status, progress) => reports[steps.IndexOf(step)] = $"{step.Name}: {status.Name()}, {progress.Detail}",
            clock);

        var running = lanes.RunAsync(TestContext.Current.CancellationToken);
        await Until.TrueAsync(
            "the lanes' end",
            () =>
            {
                // Waiting steps are checked on every new state, and every probe makes one.
                monitor.Observe(new("a", "testdb", ""), new(TestdbStatus.Serving, TimeSpan.Zero, null));
                return running.IsCompleted;
            },
            () => reports.Values);
        Assert.Equal(reports.Values.Count(report => report.Contains(": failed", StringComparison.Ordinal)), (await running).Length);
        return ([.. reports.OrderBy(report => report.Key).Select(report => report.Value)], await lanes.RollBackAsync());
    }
}
