using DemoApp.Features.Audience;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Operations.Storage;
using DemoApp.Features.Reports.Events;
using DemoApp.Features.Reports.Model;
using DemoApp.Features.Reports.Requests;
using DemoApp.Features.Reports.Runs;
using DemoApp.Features.Reports.Seconds;
using DemoApp.Features.Reports.Storage;
using DemoApp.Redis;
using DemoApp.Tests.Features.Operations.FailureMatrix;
using k8s;
using k8s.Models;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Storage;

[CiTier]
public sealed class RestartedRunTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Story_WithARestartAtEachStep_HasTheEventsAndCountsOfOneWithout()
    {
        var (plain, restarted) = (await PlayAsync(restarts: false), await PlayAsync(restarts: true));

        Assert.Equal(ListSteadyEvents(plain), ListSteadyEvents(restarted));
        Assert.Equal(["Break", "Fail over", "Repair"], restarted.Events.Select(change => change.Step).OfType<string>());
        Assert.Equal((0, 3), (plain.Restarts, restarted.Restarts));
        Assert.All([plain, restarted], report =>
        {
            Assert.Equal(new WritesReport(Acknowledged: 2, NotHere: 1, Late: 0, Lost: 0) { Total = 5, Uncounted = 0 }, report.Writes);
            Assert.Equal((new WriteCoverage(5, Checked: 4), 1), (report.WriteCoverage, report.Headline!.WritesLost));
            Assert.Equal(new RequestsReport(5, Ok: 2, Refused500: 1, Silent504: 2, 0, 0), report.Sites[0].Requests);
            Assert.Equal(TestdbRoute.Federated, report.Sites[0].Times.FailedOverBy);
            Assert.Equal(0, report.Sites[1].Headline!.DatabaseDowntimeSeconds);
            Assert.Null(report.Counts);
        });
        Assert.Equal((plain.Sites[0].P50Ms, plain.Sites[0].P99Ms), (restarted.Sites[0].P50Ms, restarted.Sites[0].P99Ms));
    }

    [Fact]
    public async Task Operation_WhoseRunWasNotSavedBeforeAKill_NamesNoReport()
    {
        await using var lab = await TestLab.StartAsync(recordsRuns: true);
        var id = await lab.StartStoryAsync(new(Scenario.A, Pause: "next"));
        lab.Replica.Log.Update(id, story => story with { Report = "20260102-030405-demo-clustera" });
        await lab.Replica.Get<OperationStore>().SaveAsync(id);

        await lab.RestartAsync();

        await lab.UntilAsync("the story without a report", () => lab.Replica.Log.Find(id) is { Report: null });
    }

    /// <summary>Anna writes twice before the break, and Ben once. Only Anna returns, and one of her writes is missing in the end.</summary>
    private static async Task<Report> PlayAsync(bool restarts)
    {
        await using var lab = await TestLab.StartAsync(recordsRuns: true);
        Write("anna", 1);
        Write("anna", 2);
        Write("ben", 1);
        await lab.CordonAsync();
        var id = (await lab.WaitAsync(lab.Replica.Engine.StartAsync(new BreakRequest([Scenario.A]), TestLab.Presenter, null, Ct))).Id;
        await UntilAsync("the pending pod", facts => facts is { Shop: TestdbStatus.Refused, Quorum.Pods: [{ Status: "Pending" }] });
        await RequestAsync(500, TestdbRoute.Own);
        await MayRestartAsync();

        var node = (await lab.Home.CoreV1.ListNodeAsync(cancellationToken: Ct)).Items.Single().Name();
        var uncordon = new V1Patch(new { spec = new { unschedulable = false } }, V1Patch.PatchType.MergePatch);
        await lab.Home.CoreV1.PatchNodeAsync(uncordon, node, cancellationToken: Ct);
        await lab.UntilAsync("the break's end", () => lab.Replica.Log.Find(id) is { Status: OperationStatus.Succeeded });
        await UntilAsync("the silent database", facts => facts.Shop == TestdbStatus.Silent);
        await RequestAsync(504, TestdbRoute.Own);
        await UntilReleasedAsync();
        await MayRestartAsync();

        await RequestAsync(504, TestdbRoute.Own);
        await lab.RunAsync(new FederateRequest([Scenario.A]));
        await RequestAsync(200, TestdbRoute.Federated);
        Write("anna", 3, found: 2);
        await UntilReleasedAsync();
        await MayRestartAsync();

        await RequestAsync(200, TestdbRoute.Federated);
        Write("anna", 4, found: 3);
        await lab.RunAsync(new RepairRequest(Scenario.A));
        // The clock stands still here, or it could end the run before the recorder has heard of the repair's end.
        await Until.SeenAsync(
            "the repair's event", () => lab.Replica.Get<EventLog>().After(0).Last(change => change.Kind == EventKind.Operation),
            change => change is { Operation: RepairKind, Status: OperationStatus.Succeeded });
        await lab.UntilAsync("the end of the run", () => lab.Replica.Get<RunBook>().Current is null);
        return (await lab.Replica.Get<ReportShelf>().CurrentAsync(Ct))!;

        void Write(string name, int number, int? found = null)
        {
            var roster = lab.Replica.Get<AttendeeRoster>();
            if (found is { } here)
            {
                roster.See(roster.Meet(name), new(Scenario.A, Scenario.A, Own: false, number, here) { Issued = number, IsCheck = true });
            }
            roster.Acknowledge(roster.Meet(name), Scenario.A, number);
        }

        async Task RequestAsync(int status, string way)
        {
            // A failed request that began before the break would not count.
            await lab.AdvanceAsync(TimeSpan.FromSeconds(1));
            var tallies = lab.Replica.Get<RequestTallies>();
            if (tallies.All[0].Count(status, TimeSpan.FromMilliseconds(status), way) is { } turn)
            {
                tallies.Tell(turn);
            }
            var sent = lab.Clock.GetUtcNow().ToUnixTimeSeconds();
            await lab.UntilAsync("the request's second", () => !lab.Replica.Get<SecondLog>().Between(after: sent + 1).IsEmpty);
        }

        Task UntilAsync(string what, Func<ClusterFacts, bool> holds) =>
            lab.UntilAsync(what, () => holds(lab.Replica.State.Diagnoses[Scenario.A].Facts));

        // A restart kills the replica, which releases its Leases only after it has stored the operation's end.
        Task UntilReleasedAsync() => lab.UntilAsync("the Leases' release", async () => await lab.LeasesOfAsync(lab.Replica.Holder) is []);

        async Task MayRestartAsync()
        {
            if (restarts)
            {
                var before = lab.Replica.State.Diagnoses[Scenario.A].Facts;
                await lab.RestartAsync();
                await UntilAsync("the same cluster", facts => (facts.Route, facts.Shop) == (before.Route, before.Shop));
                await lab.UntilAsync("the other cluster", () => lab.Replica.State.Diagnoses[Scenario.B].IsSettled);
                await lab.UntilAsync("the resumed run", () => lab.Replica.Get<RunBook>().Current is not null);
            }
        }
    }

    /// <summary>How many changes of the broken cluster's pods and database are seen depends on the machine's speed.</summary>
    private static string[] ListSteadyEvents(Report report) =>
    [
        .. from change in EventText.Visible(report.Events)
           where change.Kind is EventKind.Reach or EventKind.Recovery or EventKind.Route or EventKind.Operation or EventKind.Attendees
               || (change.Cluster == Scenario.B && change.Kind != EventKind.Federated)
           orderby change.Kind
           select $"{change.Cluster}: {change.Text}",
    ];
}
