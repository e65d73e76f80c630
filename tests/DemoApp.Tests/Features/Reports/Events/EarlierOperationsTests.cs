using System.Text.Json.Nodes;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Reports.Api;
using DemoApp.Features.Reports.Events;
using DemoApp.Features.Reports.Model;
using DemoApp.Features.Reports.Runs;
using DemoApp.Features.Reports.Storage;
using DemoApp.Tests.Features.Operations.FailureMatrix;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Events;

[CiTier]
public sealed class EarlierOperationsTests
{
    [Fact]
    public async Task Operation_FromBeforeARestart_IsNoNewEvent_AndEntersNoLaterReport()
    {
        await using var lab = await TestLab.StartAsync(recordsRuns: true);
        await lab.RunAsync(ResetKind.Request);
        var reset = lab.Replica.Log.Current.Single();
        await lab.AdvanceAsync(TimeSpan.FromSeconds(1));
        await lab.RestartAsync();
        await lab.UntilAsync("the clusters", () => lab.Replica.Get<RunBook>().IsVerified);
        await lab.RunAsync(new BreakRequest([Scenario.A]));

        // The watch of the stored operations may deliver one at any time.
        lab.Replica.Log.Learn(reset with { Id = "late" });

        var report = lab.Replica.Get<ReportWriter>().BuildCurrent(lab.Replica.Get<RunBook>().Current!);
        Assert.Equal([BreakKind.Id], ListKinds(lab.Replica.Get<EventLog>().After(0)));
        Assert.Equal([BreakKind.Id], ListKinds(report.Events));
        var timeline = JsonNode.Parse(lab.Replica.Get<TimelineAnswers>().Since(minutes: 15, after: null, seen: 0, isHidden: false))!;
        var times = timeline["events"]!.AsArray().Select(change => (DateTimeOffset)change!["at"]!).ToArray();
        Assert.Equal(reset.FinishedAt, times[0]);
        Assert.Equal(times.Order(), times);
    }

    private static IEnumerable<string> ListKinds(IEnumerable<TimelineEvent> events) =>
        events.Select(change => change.Operation).OfType<OperationKind>().Select(kind => kind.Name).Distinct();
}
