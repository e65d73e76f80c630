using System.Collections.Concurrent;
using System.Diagnostics;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Reports.Runs;
using DemoApp.Features.Reports.Storage;
using DemoApp.Features.Strategies;
using DemoApp.Kubernetes;
using DemoApp.Redis;
using DemoApp.Tests.Features.Operations.FailureMatrix;
using DemoApp.Tests.Running;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace DemoApp.Tests.Features.Strategies;

[CiTier]
public sealed class StrategyLabTests(RunningApplication program) : IClassFixture<RunningApplication>
{
    [Fact]
    public async Task Comparison_StartedByARequest_AddsNoSpanToItsTrace()
    {
        var spans = new ConcurrentQueue<Activity>();
        using var listener = new ActivityListener
        {
            ShouldListenTo = source => source.Name.StartsWith("DemoApp", StringComparison.Ordinal),
            Sample = (ref _) => ActivitySamplingResult.AllData,
            ActivityStarted = spans.Enqueue,
        };
        ActivitySource.AddActivityListener(listener);
        var lab = program.Services.GetRequiredService<StrategyLab>();
        using var request = new Activity("request").Start();

        await lab.BeginAsync(program.Services.GetRequiredService<TestdbOptions>().Sites[0], TestContext.Current.CancellationToken);
        await Until.SeenAsync("a request that succeeds", () => Task.FromResult(lab.View.Strategies[0]), own => own.Requests > own.Failed);

        Assert.DoesNotContain(spans, span => span.TraceId == request.TraceId);
        Assert.Same(request, Activity.Current);
    }

    [Fact]
    public async Task Break_WithoutAnOperation_IsCompared_AndItsReportHasTheWaits()
    {
        await using var own = new RunningApplication();
        await own.InitializeAsync();
        var (lab, ct) = (own.Services.GetRequiredService<StrategyLab>(), TestContext.Current.CancellationToken);
        await Until.TrueAsync("healthy clusters", () => own.Services.GetRequiredService<RunBook>().IsVerified);

        await own.Services.GetRequiredService<ClusterApis>()["demo-clusterb"].Commands.Rec.RecoverAsync(ct);

        await Until.SeenAsync("a default client that waits longer", () => lab.View.Waits, waits =>
            waits is { Site: "demo-clusterb", Failover.Served: > 0, Shop.Served: 0 } && waits.Defaults.P50Ms > waits.Shop.P50Ms);
        Assert.Equal("demo-clusterb", (await own.Services.GetRequiredService<ReportShelf>().CurrentAsync(ct))?.Waits?.Site);
    }

    [Fact]
    public async Task Comparison_OfAHealedOutage_Ends_AndLeavesNoTimer()
    {
        await using var lab = await TestLab.StartAsync(recordsRuns: true);
        var (strategies, idleTimers) = (lab.Replica.Get<StrategyLab>(), lab.Clock.PeriodicTimers);

        await lab.RunAsync(new BreakRequest([Scenario.B]));
        await lab.RunAsync(new RepairRequest(Cluster: Scenario.B));
        await lab.UntilHealthyAsync();
        Assert.True(strategies.View.Running);

        await lab.UntilAsync("the end of the comparison", () => !strategies.View.Running, within: TimeSpan.FromMinutes(2));
        await Until.SeenAsync("the timers of an idle lab", () => lab.Clock.PeriodicTimers, timers => timers == idleTimers);
    }
}
