using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Room.Questions;
using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Federation;
using DemoApp.Redis;

namespace DemoApp.Features.Workshop;

/// <summary>One thing that a step needs, with the feedback for as long as it does not hold.</summary>
/// <param name="Command">The handout's lines that make it hold. Null if there are none.</param>
internal sealed record StepCondition(bool Holds, string Text, string? Command = null)
{
    /// <summary>Whether it comes to hold by itself, unless something else is wrong with the lab.</summary>
    public bool NeedsTime { get; init; }

    /// <summary>When it is named without an attempt. A command that is refused, or that reaches another cluster, is none.</summary>
    public TimeSpan Delay { get; init; } = TimeSpan.FromMinutes(1);
}

/// <summary>
/// Lists what each step needs, in the handout's order. A step is done when all hold, and its feedback is the first that does not. The lists
/// know no mistakes, and have no clock and no I/O. A condition may rely on those before it.
/// </summary>
internal static class StepConditions
{
    private const string Own = ClusterConfig.Own, Federated = ClusterConfig.Federated;
    private const string Label = HandoutObjects.LabelName, LabelValue = "yes";

    /// <summary>The agenda gives a team this long for its report or its debrief.</summary>
    private static readonly TimeSpan ReadingTime = TimeSpan.FromMinutes(5);

    public static bool Hold(TeamStep step, ProgressRecord record, TeamFacts facts) => FindUnmet(step, record, facts) is null;

    public static StepCondition? FindUnmet(TeamStep step, ProgressRecord record, TeamFacts facts) =>
        List(step, record, facts).FirstOrDefault(condition => !condition.Holds);

    private static IEnumerable<StepCondition> List(TeamStep step, ProgressRecord record, TeamFacts facts) => step switch
    {
        TeamStep.Connect => ListConnect(record, facts),
        TeamStep.Stake => ListStake(record, facts),
        TeamStep.Break => ListBreak(facts),
        TeamStep.Watch => ListWatch(record, facts.Cluster(record.Outage!.Cluster)),
        TeamStep.FailOver => ListFailover(facts.Cluster(record.Outage!.Cluster).Facts, facts),
        TeamStep.Repair => ListRepair(facts.Cluster(record.Outage!.Cluster).Facts, facts),
        TeamStep.Reset => ListCleanup(facts.Cluster(record.Outage!.Cluster).Facts, facts),
        TeamStep.FirstDrill => ListDrill(record.PlayedDrills >= 1, facts),
        TeamStep.SecondDrill => ListDrill(record.PlayedDrills >= 2, facts),
        _ => [],
    };

    private static IEnumerable<StepCondition> ListConnect(ProgressRecord record, TeamFacts facts)
    {
        yield return new(record.HasConnected || facts.SeesKubectl, "This lab cannot see kubectl's calls, so just go on.");
        yield return new(
            record.HasConnected, "No kubectl has called this lab. Set KUBECONFIG in the terminal that runs your commands.",
            HandoutCommands.Connect());
    }

    private static IEnumerable<StepCondition> ListStake(ProgressRecord record, TeamFacts facts)
    {
        var home = facts.Clusters[0].Facts.Name;
        yield return new(facts.HasKey is not null, $"The database in {home} does not reply. If that stays so, press Start over.");
        yield return new(facts.HasKey == true, $"The database in {home} has no key {HandoutKey.Name}.", HandoutCommands.WriteKey(home));
        yield return new(record.HasCart, "Nobody has filled a cart. Add a mug to yours in the shop.");
    }

    private static IEnumerable<StepCondition> ListBreak(TeamFacts facts)
    {
        yield return new(
            facts.Broken is not null || facts.Clusters.Any(cluster => cluster.Facts.IsRecoveryRequested),
            "No rec has spec.clusterRecovery set to true.", HandoutCommands.Break(facts.Clusters[0].Facts.Name));
        yield return Await(facts.Broken is not null, "The cluster recovery has not begun.");
    }

    private static IEnumerable<StepCondition> ListWatch(ProgressRecord record, ClusterDiagnosis broken)
    {
        yield return Await(!broken.InRecovery, $"The operator has not brought back the pods in {broken.Facts.Name}.");

        // The second question opens only with the first one's result, and must come before the next step's commands.
        var awaitsResult = record is { Step: TeamStep.Watch, Attempt: null }
            && record.FindPrediction(Question.Pods) is { State: PredictionState.Closed };
        yield return Await(!awaitsResult, "The lab has not observed the answer to the question.");
    }

    private static IEnumerable<StepCondition> ListFailover(ClusterFacts broken, TeamFacts facts)
    {
        var (cluster, peer) = (facts.Snapshot(broken.Name), facts.FindServingPeer(broken.Name));
        yield return new(
            peer is not null,
            $"No other cluster's database serves, so the shop in {broken.Name} cannot fail over. Repair its own database.",
            HandoutCommands.Recover(broken.Name));
        if (cluster.Route != TestdbRoute.Group)
        {
            foreach (var condition in ListFederation(cluster, peer!, facts))
            {
                yield return condition;
            }
            yield return HasRoute(cluster, Federated);
        }
        yield return Await(facts.IsServedByPeer(broken), $"The shop in {broken.Name} gets no reply through {cluster.Route}.");
    }

    private static IEnumerable<StepCondition> ListFederation(ClusterSnapshot broken, string peer, TeamFacts facts)
    {
        var create = HandoutCommands.CreateService(broken.Name);

        // A team may have federated in its own way, with another label.
        if (!broken.HasFederatedBoth)
        {
            yield return AreObjectsRead(facts);
            yield return HasLabel(broken.Name, facts.Objects![broken.Name].Label);
            yield return HasLabel(peer, facts.Objects[peer].Label);
            yield return new(!broken.LacksFederatedService, $"There is no Service {Federated} in {broken.Name}.", create);
        }

        // Applying the manifest again would keep a wrong field that kubectl apply has not written.
        var (service, replace) = ($"The Service {Federated} in {broken.Name}", $"{HandoutCommands.DeleteService(broken.Name)}\n{create}");
        yield return new(
            broken.FederatedPort is null or FederatedAddress.CalicoPort,
            $"{service} has the port {broken.FederatedPort}, and not {FederatedAddress.CalicoPort}.", replace);
        yield return new(
            broken.HasFederatedBoth,
            $"{service} has no endpoint in {(broken.HasFederatedPeer ? broken.Name : peer)}. Check its annotation and its port's name.",
            replace);
    }

    private static IEnumerable<StepCondition> ListRepair(ClusterFacts broken, TeamFacts facts)
    {
        yield return new(
            broken.IsDatabaseServing || !facts.Snapshot(broken.Name).IsDatabaseInRecovery,
            $"The database in {broken.Name} has not been recovered.", HandoutCommands.Recover(broken.Name));
        yield return Serves(broken);
        foreach (var cluster in facts.Clusters.Select(cluster => cluster.Facts))
        {
            yield return HasRoute(facts.Snapshot(cluster.Name), Own);
            yield return Await(!cluster.IsRerouted, $"The shop in {cluster.Name} still uses {cluster.Route}.");
        }
    }

    private static IEnumerable<StepCondition> ListCleanup(ClusterFacts repaired, TeamFacts facts)
    {
        yield return Serves(repaired);
        yield return AreObjectsRead(facts);
        foreach (var cluster in facts.Snapshots)
        {
            var (name, objects) = (cluster.Name, facts.Objects![cluster.Name]);
            yield return new(!objects.HasJob, $"The Job {HandoutObjects.JobName} still exists in {name}.", HandoutCommands.DeleteJob(name));
            yield return new(
                cluster is { Federated: null, FederatedUid: null }, $"The Service {Federated} still exists in {name}.",
                HandoutCommands.DeleteService(name));
            yield return new(
                objects.Label is null, $"The Service {Own} in {name} still has the label {Label}.", HandoutCommands.Unlabel(name));
        }
    }

    private static IEnumerable<StepCondition> ListDrill(bool isPlayed, TeamFacts facts)
    {
        yield return new(isPlayed || !facts.Drill.NeedsReset, "The last drill has left the lab broken. Press Start over.");
        yield return new(isPlayed, "No drill is running. Start one on the page /drill.") { Delay = ReadingTime };
    }

    private static StepCondition HasLabel(string cluster, string? value)
    {
        var found = value is null ? "lacks the label" : $"has the label {Label}={value}, and not";
        return new(value == LabelValue, $"The Service {Own} in {cluster} {found} {Label}={LabelValue}.", HandoutCommands.Label(cluster));
    }

    private static StepCondition HasRoute(ClusterSnapshot cluster, string service)
    {
        var route = cluster.Route ?? Own;
        return new(
            route == service, $"The ConfigMap {ClusterConfig.RouteMap} in {cluster.Name} names the service {route}, and not {service}.",
            HandoutCommands.Route(cluster.Name, service));
    }

    private static StepCondition Serves(ClusterFacts cluster) =>
        Await(cluster.IsDatabaseServing, $"The database in {cluster.Name} does not serve.");

    private static StepCondition AreObjectsRead(TeamFacts facts) => Await(facts.Objects is not null, "An API server does not answer.");

    private static StepCondition Await(bool holds, string text) =>
        new(holds, $"{text} If that stays so, press Start over.") { NeedsTime = true };
}
