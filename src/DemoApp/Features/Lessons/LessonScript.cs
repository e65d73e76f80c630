using DemoApp.Features.Operations;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Kinds.Faults;

namespace DemoApp.Features.Lessons;

/// <summary>A short lesson about a failure that the shop survives. It is a series of ordinary operations.</summary>
/// <param name="Failure">Returns the request for a cluster. Its time limit heals the cluster if the lesson is interrupted.</param>
internal sealed record LessonScript(string Id, string Title, Func<string, OperationRequest> Failure, Func<LessonRun, Task> PlayAsync)
{
    public static readonly LessonScript[] All =
    [
        new("lose-one-pod", "Lose one pod", cluster => new KillPodsRequest(cluster, Pods: 1), LoseOnePodAsync),
        new("break-prepared", "Break it again, prepared",
            cluster => new BreakRequest([cluster], TimeLimit: "600", Then: "repair"), BreakPreparedAsync),
        new("cut-the-link", "Cut the link", cluster => new FaultRequest([cluster], FaultTypes.LinkCut, TimeLimit: "120"), CutTheLinkAsync),
    ];

    /// <returns>Why the lesson cannot start, or null.</returns>
    public string? FindObstacle(string cluster, ObservedState world, OperationGuards guards)
    {
        var failure = Failure(cluster);
        if (!world.Cluster(cluster).HasKubernetes)
        {
            return "It needs Redis Enterprise on Kubernetes.";
        }
        if (failure is not KillPodsRequest && world.Clusters.Length < 2)
        {
            return "It needs a second cluster.";
        }
        if (!world.Running.IsEmpty || world.Names.Any(name => !world.IsSeen(name) || world.Diagnose(name).OpenIncident is not null))
        {
            return "It needs healthy clusters, and no running operation.";
        }
        var draft = guards.Draft(failure, world);
        if (failure is KillPodsRequest && draft.StopsTestdb)
        {
            return $"{cluster} would lose its quorum with one pod.";
        }
        return draft.Refusal?.Risk ?? draft.Refusal?.Detail;
    }

    private static async Task LoseOnePodAsync(LessonRun run)
    {
        var pods = run.World.Diagnose(run.Cluster).Nodes.Total;
        run.Say($"{pods - 1} of {pods} pods are a quorum.", "One pod is deleted. The others take over, and it returns without a person.");
        await run.CauseFailureAsync(meanwhile: run.VisitAsync);
        await run.CompareWithOutageAsync(LessonVerdict.OfLostPod);
    }

    private static async Task BreakPreparedAsync(LessonRun run)
    {
        run.Say("This time, the failover comes first.", "The shop gets a route to the other cluster before anything breaks.");
        await run.DoAsync(FederateKind.Failovers(run.Cluster, run.World).First());
        run.Say(
            "The same break, with the failover in place.", "All database pods are deleted again. Refresh the shop as often as you like.");
        await run.CauseFailureAsync(meanwhile: run.VisitAsync);
        await run.HoldAsync(seconds: 5, run.VisitAsync);
        if (!run.World.Serves(run.Cluster))
        {
            run.Say("The repair needs no hurry.", "The shop's route still includes the other cluster.");
            await run.DoAsync(new RepairRequest(run.Cluster), run.VisitAsync);
        }
        await run.DoAsync(ResetKind.Request, run.VisitAsync);
        await run.CompareWithOutageAsync(LessonVerdict.OfPreparedBreak);
    }

    private static async Task CutTheLinkAsync(LessonRun run)
    {
        await run.CauseFailureAsync(meanwhile: run.ReadCountsAsync);
        var before = await run.ReadCountsAsync();
        run.Say(
            "The link is cut, so each database counts alone.", "Active-Active takes writes on both sides. DemoApp adds its own visits.");
        await run.HoldAsync(seconds: 20, async () =>
        {
            // One shop gets twice the visits, because two equal counts would hide the drift.
            await Task.WhenAll(run.World.Names.Append(run.Cluster).Select(run.VisitAsync));
            await run.ReadCountsAsync();
        });
        var apart = await run.ReadCountsAsync();

        run.Say("The link returns.", "Each database now sends what the other has missed.");
        await run.DoAsync(new EndFaultRequest([run.Cluster]), run.ReadCountsAsync);
        await run.WaitAsync(async () => (await run.ReadCountsAsync()).CountMissing(apart) == 0, TimeSpan.FromMinutes(1));
        await run.HoldAsync(seconds: 5, run.ReadCountsAsync);
        var missing = (await run.ReadCountsAsync()).CountMissing(apart);
        await run.ConcludeAsync((view, requests) => LessonVerdict.OfCutLink(view, requests, before, apart, missing));
    }
}
