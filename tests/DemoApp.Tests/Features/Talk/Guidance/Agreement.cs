using DemoApp.Features.Diagnosis;
using DemoApp.Features.Live;
using DemoApp.Features.Operations.Engine;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Reports.Figures;
using DemoApp.Features.Reports.Model;
using DemoApp.Features.Strategies;
using DemoApp.Features.Talk.Guidance;
using DemoApp.Features.Talk.Lessons;
using DemoApp.Features.Talk.Stories;
using DemoApp.Redis;
using Xunit;

namespace DemoApp.Tests.Features.Talk.Guidance;

/// <summary>Asserts during a walk that everything that judges the clusters agrees.</summary>
internal sealed class Agreement
{
    /// <summary>A story polls, and the recorder follows the diagnosis, so each can be this far behind on the fake clock.</summary>
    private static readonly TimeSpan Lag = TimeSpan.FromSeconds(3);

    private readonly Dictionary<(string Cluster, DateTimeOffset BeganAt), DateTimeOffset?> incidents = [];
    private readonly Dictionary<string, long?> generationWhenServing = [];
    private readonly List<(DateTimeOffset At, ClusterDiagnosis Cluster)> diagnoses = [];
    private DateTimeOffset? storyDiffersSince;

    public void Check(ObservedState world)
    {
        foreach (var cluster in world.Clusters)
        {
            CheckRepair(cluster.Name, cluster.Rec?.Generation, world);
            if (world.Diagnoses[cluster.Name].Incident is { } incident)
            {
                incidents[(cluster.Name, incident.BeganAt)] = incident.EndedAt;
            }
        }
        CheckStory(world);
        CheckStarts(world);
    }

    /// <summary>A replay must have what the screens got. Two changes in the same instant reach both as one.</summary>
    public void NotePublished(ObservationStream stream, DateTimeOffset now) =>
        diagnoses.AddRange(stream.Clusters.Select(cluster => (now, cluster.Diagnosis)));

    public void CheckReports(IReadOnlyList<Report> reports)
    {
        Assert.All(reports, CheckWaits);
        var reported =
            reports.SelectMany(report => IncidentsOf(report).Select(incident => (report.Id, incident.Key, EndedAt: incident.Value)));
        var text = string.Join(
            '\n', reports.SelectMany(report => report.Events, (report, change) =>
                $"{report.Id} {change.At:O} {change.Cluster}: {change.Text}"));
        foreach (var ((cluster, beganAt), endedAt) in incidents)
        {
            // An incident without an end was last seen before a restart.
            var holders = reported.Where(other => other.Key.Cluster == cluster && IsSame(other.Key.BeganAt, beganAt)
                && (endedAt is null || IsSame(other.EndedAt, endedAt))).Select(other => other.Id).Distinct();
            Assert.True(holders.Count() == 1, $"{cluster} from {beganAt:O} to {endedAt:O} is not in exactly one report:\n{text}");
        }

        var replayed = reports.SelectMany(report => report.Sites.SelectMany(site => ClusterPeriod.List(report, site.Site)))
            .ToLookup(period => Describe(period.Cluster));

        // After a restart, a report keeps a cluster's stored state until its shop has a route, which can take longer than the lag.
        var known = diagnoses.Where(
            seen => seen.Cluster is { OpenIncident: not null, Facts.IsListed: true, Shop: not TestdbStatus.Unknown });
        foreach (var (at, live) in known)
        {
            Assert.True(
                replayed[Describe(live)].Any(
                    period => period.From <= UnixTime.Seconds(at + Lag) && UnixTime.Seconds(at - Lag) <= period.To),
                $"No replay has {Describe(live)} at {at:O}:\n{text}");
        }

        static string Describe(ClusterDiagnosis cluster) =>
            $"{cluster.Phase} {cluster.Shop} {cluster.Repair} {cluster.Nodes.Quorum} {string.Join(' ', cluster.Nodes.Pods)}";

        static bool IsSame(DateTimeOffset? reported, DateTimeOffset? seen) => (reported - seen)?.Duration() <= TimeSpan.FromSeconds(1);
    }

    private static void CheckWaits(Report report)
    {
        var (site, downtime) = (report.Headline!.Cluster, report.Headline.DatabaseDowntimeSeconds);
        if (report.Waits is not { } waits)
        {
            var wasRestarted = report.Status != "ended" || report.Events.Any(change => change is { Kind: EventKind.Reach, Cluster: null });
            var wasAnnounced = report.Sites.Single(other => other.Site == site).Times.IsTold;
            Assert.False(wasAnnounced && !wasRestarted && downtime > 10, $"{report.Id} has {downtime} s of downtime, but no waits.");
            return;
        }

        Assert.Equal(site, waits.Site);
        Assert.Contains(ClusterPeriod.List(report, site), period => period.IsDatabaseDown
            && period.From <= UnixTime.Seconds(waits.Since + Lag) && UnixTime.Seconds(waits.Since - Lag) <= period.To);
        foreach (var client in new[] { waits.Defaults, waits.Shop, waits.Failover }.OfType<OutageWait>())
        {
            // Each client sends five requests a second.
            Assert.InRange(client.Requests, client.Served + client.Late!.Value, (downtime + Lag.TotalSeconds) * 5);
        }
    }

    private static Dictionary<(string Cluster, DateTimeOffset BeganAt), DateTimeOffset?> IncidentsOf(Report report)
    {
        Dictionary<(string, DateTimeOffset), DateTimeOffset?> found = [];
        var diagnoses = report.Events.SelectMany(change => change.Diagnoses?.Values ?? []);
        foreach (var cluster in report.Start.Select(start => start.Diagnosis!).Concat(diagnoses)
            .Where(cluster => cluster.Incident is not null))
        {
            found[(cluster.Facts.Name, cluster.Incident!.BeganAt)] = cluster.Incident.EndedAt;
        }
        return found;
    }

    /// <summary>Only a patch of the rec starts a recovery, and each patch raises its generation.</summary>
    private void CheckRepair(string name, long? generation, ObservedState world)
    {
        if (world.Serves(name) && world.Cluster(name).Rec is { IsUp: true, ClusterRecovery: false } && !world.Diagnoses[name].IsUnrepaired)
        {
            generationWhenServing[name] = generation;
        }
        if (world.Diagnose(name).Phase == ClusterPhase.AwaitingRepair)
        {
            Assert.True(world.Health(name)!.IsDown && generation != generationWhenServing[name], $"{name} awaits a needless repair.");
        }
    }

    private void CheckStory(ObservedState world)
    {
        var story = world.Running.Select(operation => operation.Story).FirstOrDefault(story => story?.Cluster is not null);
        var act = OutageStatus.Find(world).Act;
        var cluster = story is null ? null : world.Diagnose(story.Cluster!);
        var alone = cluster is null ? act : OutageState.Find([cluster], world.Interventions, world.Now).Act;
        var isInOutage = cluster?.OpenIncident is not null && story!.Act is not (Act.Healthy or Act.Reset);
        var waitsNeedlessly = cluster?.Phase == ClusterPhase.AwaitingRepair && story!.Next == Act.Watch;
        var hasStartedAct = story is { Operation: not null } && story.Next == act;
        var fitsCluster = !isInOutage || act == alone || hasStartedAct;
        if (story is null || (story.Position == act && fitsCluster && !waitsNeedlessly) || !world.Names.All(world.IsSeen))
        {
            storyDiffersSince = null;
            return;
        }

        // The lag counts from the first check that sees a difference, because the clock also moves during a press, when no check runs.
        storyDiffersSince ??= world.Now;
        Assert.True(
            world.Now - storyDiffersSince <= Lag, $"The story is at {story.Position}, the stage at {act}, and the cluster at {alone}.");
    }

    private static void CheckStarts(ObservedState world)
    {
        OperationRequest[] starts = [new StoryRequest(), .. LessonScript.All.Select(script => new LessonRequest(script.Id))];
        // A drill waits for the same.
        if (world.FindUnsettled() is null || starts.Any(request => OperationGuards.Draft(request, world, null).Refusal is null))
        {
            Assert.All(world.Clusters, cluster =>
            {
                var pods = cluster.Pods.Where(pod => pod.IsNode).ToArray();
                Assert.Equal((3, 1), (pods.Count(pod => pod.IsReady), pods.DistinctBy(pod => pod.Revision).Count()));
                Assert.True(world.Serves(cluster.Name) && !cluster.Chaos.Faults.Any(chaos => chaos.IsInjected));
            });
        }
    }
}
