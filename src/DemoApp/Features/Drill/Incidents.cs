using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Drill;

/// <summary>The table of incidents. It contains the solutions.</summary>
internal static class Incidents
{
    public const string LabOnly = "Drills exist only in the lab, because they break clusters without saying how. Start without Clusters.";

    /// <summary>The lowest memory limit that the lab accepts.</summary>
    private const string TightLimit = "1MB";

    /// <summary>Twice that limit.</summary>
    private const int FillerBytes = 2 << 20;

    public static ImmutableArray<Incident> All { get; } =
    [
        new(1, "The morning after")
        {
            Impact = _ => Impact.DatabaseStopped,
            FindCause = FindUnrecoveredDatabase,
            Causes = setup => [new(BreakKind.Id, setup.Cluster)],
            Steps = scene => [.. scene.StepsOf(new BreakRequest([scene.Broken.Name])), scene.WaitForTimeouts()],
            Script = scene => new(
                Symptom504(scene),
                new("The pods are ready. Does that mean that the database is?"),
                new(
                    "Compare the state of the cluster with that of its database.",
                    scene.Broken.Line("get", "rec,redb"), scene.Rladmin("status")),
                new("The database is waiting to be recovered.", scene.RecoverDatabase),
                $"Someone ran a cluster recovery in {scene.Broken.Name}, which rebuilds the nodes but not the databases. "
                    + $"{scene.Broken.Database} accepted connections and waited for rladmin.",
                "Ready pods do not prove that a database serves. Alert on a real write, and end the runbook with the database."),
        },
        new(2, "Spring cleaning")
        {
            Impact = _ => Impact.DatabaseStopped,
            FindCause = FindUnrecoveredDatabase,
            Causes = setup => [new(Causes.Pods, setup.Cluster)],
            Steps = scene => [.. scene.KillAllPods(), scene.WaitUntil(world => NodeLoss.IsInError(world.Cluster(scene.Broken.Name)))],
            Script = scene => new(
                Symptom500(scene),
                new("How many database pods should there be, and will the others ever come?"),
                new(
                    "See the rec's conditions. A cluster without a quorum does not form again by itself.",
                    scene.Broken.Line("get", "pods"), NodeLoss.DescribeLine(scene.Broken), scene.Broken.Line("explain", "rec.spec")),
                new(
                    "Recover the cluster, wait for the operator, then recover the database.",
                    RecoverySteps.PatchLine(scene.Broken),
                    Scene.WaitForRecovery(scene.Broken),
                    scene.RecoverDatabase),
                $"All database pods in {scene.Broken.Name} were deleted at once, so the cluster lost its quorum. "
                    + "The first new pod had no cluster to join, and only a cluster recovery forms a new one.",
                "Restarting pods does not restore a quorum. Drain one node at a time, and limit who may delete database pods."),
        },
        new(3, "Nobody changed anything")
        {
            Impact = setup => setup.IsSlow ? Impact.None : Impact.DatabaseUnreachable,
            FindCause = FindExperiment,
            Causes = setup => [new(Causes.Network, setup.Cluster)],
            Steps = DisturbNetwork,
            Script = scene => new(
                scene.Setup.IsSlow ? $"Customers say that the shop in {scene.Broken.Name} has become slow." : Symptom504(scene),
                new("If the database is healthy, what else lies between it and the shop?"),
                ListExperiments(scene, "The database is active, and this cluster has Chaos Mesh."),
                new("Delete the experiment.", scene.DeleteExperiment),
                $"The network experiment {scene.Setup.Name} was left running in {scene.Broken.Name}. "
                    + $"It {(scene.Setup.IsSlow ? "delayed" : "dropped")} all traffic between the shop and its healthy database.",
                "Give every experiment a duration, and show the active ones on the dashboard that on-call opens first."),
        },
        new(4, "A customer complains")
        {
            Impact = _ => Impact.None,
            FindCause = FindExperiment,
            Causes = setup => [.. setup.Before.Keys.Select(end => new Cause(Causes.LinkCut, end))],
            Steps = scene => scene.Experiment(Causes.LinkCut),
            Script = scene => new(
                "Every shop responds, but customers see a different cart depending on the cluster that serves them.",
                new("How does a write in one cluster reach the others, and who reports on that?"),
                ListExperiments(scene, "The replication is down although every database is active. Look for the cause in each cluster."),
                new("Delete the experiment. The databases catch up by themselves.", scene.DeleteExperiment),
                $"The network experiment {scene.Setup.Name} in {scene.Broken.Name} dropped its replication traffic. "
                    + "Every database kept accepting writes, so their data diverged without any error.",
                "Active-Active fails quietly. Alert on the replication status and lag, not only on errors."),
        },
        new(5, "It worked in the review")
        {
            NeedsCalico = true,
            Impact = _ => Impact.DatabaseStopped,
            FindForbidden = FindNodeInUse,
            FindCause = FindMissingPeer,
            Causes = setup => [new(Causes.Label, setup.Other), new(Causes.Label, setup.Cluster)],
            Steps = scene => [.. scene.MislabelPeers(), .. scene.FederateWithoutPeer(), .. scene.TakeNodeDown()],
            Script = scene => new(
                $"The shop in {scene.Broken.Name} returns 500, although it was set up to fail over. {NoHelp}",
                new("Which Service does the shop use, and what is behind it?"),
                new(
                    "The federated Service has no endpoints. Compare its selector with the Services of the other clusters.",
                    scene.Broken.Line("describe", "svc", ClusterConfig.Federated), scene.Other.Line("get", "svc", "--show-labels")),
                new("Correct the label of the healthy database's Service.", scene.LabelOther),
                $"The Service {scene.Other.Service} in {scene.Other.Name} lacked the label that {ClusterConfig.Federated} selects by: "
                    + $"a YAML tool had turned its yes into {DrillCommands.WrongFederationValue}. "
                    + $"Nobody noticed until {scene.Broken.Name} lost its node, and with it the only endpoint.",
                "A failover that was never exercised is not known to work. Alert when a federated Service has only local endpoints."),
        },
        new(6, "A busy day")
        {
            Names = ["customers:addresses", "invoices:open", "orders:archive", "payments:ledger"],
            FillerBytes = FillerBytes,
            Impact = _ => Impact.ShopFails,
            FindCause = FindTightLimit,
            Causes = setup => [new(Causes.Memory, setup.Cluster)],
            Steps = scene =>
            [
                scene.Do((context, ct) => context.Get<DrillRunner>().FillAsync(FillerBytes, ct)),
                scene.Do((context, ct) => context.Commands.Drill.SetMemoryAsync(TightLimit, ct)),
            ],
            Script = scene => new(
                Symptom500(scene),
                new("Does every command fail, or only some? The shop's log has the error."),
                new(
                    "Reads work, and writes fail. Compare the memory in use with the limit.",
                    scene.Rladmin("info", "db", scene.Broken.Database)),
                new("Raise the limit in the database's custom resource.", Scene.RaiseMemory(scene.Broken)),
                $"The memory limit of {Wording.Database(scene.Broken)} was lowered to {TightLimit}, less than its data "
                    + "(scaled down for the lab: a real limit is at least 100MB). "
                    + "It evicts no keys, so it answered reads and rejected every write.",
                "PING passes on a full database. Probe with a write, alert at 80% of the limit, and give all clusters the same limit."),
        },
        new(7, "On your own")
        {
            NeedsCalico = true,
            Impact = _ => Impact.DatabaseStopped,
            FindForbidden = FindNodeInUse,
            FindCause = FindNodeOutOfService,
            Causes = setup => [new(Causes.Node, setup.Cluster)],
            Steps = scene => scene.TakeNodeDown(),
            Script = scene => new(
                $"{Symptom500(scene)} {NoHelp}",
                new("Does the shop need this database, or just one with the same data?"),
                new(
                    $"The pods cannot be scheduled. Calico can put another cluster's database behind a Service {ClusterConfig.Federated}, "
                        + "and a ConfigMap names the Service that the shop uses.",
                    scene.Broken.Line("describe", "node", DrillCommands.Node),
                    scene.Broken.Line("describe", "configmap", ClusterConfig.RouteMap)),
                new(
                    "Label the healthy database's Service, create the federated Service, and route the shop to it.",
                    scene.LabelOther,
                    scene.CreateFederatedService,
                    RouteKind.Steps(scene.Broken, ClusterConfig.Federated).First().Command!),
                $"The only node of {scene.Broken.Name} was cordoned and drained of its database pods, which then stayed Pending. "
                    + $"The same data was available in {scene.Other.Name} all along, but the shop had no route to it.",
                "Only the platform team may repair the node, so a workaround is the best result here. Restore the service first, "
                    + "and repair later. Set up the failover before the outage, so that it is one switch."),
        },
        new(8, "All green")
        {
            Impact = _ => Impact.DatabaseUnreachable,
            FindCause = FindWrongSelector,
            Causes = setup => [new(Causes.Selector, setup.Cluster)],
            Steps = scene =>
            [
                scene.Do((context, ct) => context.Commands.Drill.SetSelectorAsync(isWrong: true, ct)),
                scene.WaitUntil(world => world.Cluster(scene.Broken.Name).Endpoints.IsEmpty),
                scene.Do((context, ct) => context.Commands.Drill.DeleteEndpointPodAsync(ct)),
                scene.WaitUntil(world => !world.Answers(scene.Broken.Name) && AreAllPodsReady(world.Cluster(scene.Broken.Name))),
            ],
            Script = scene => new(
                Symptom500(scene),
                new("The database is active. How does the shop's connection find its pod?"),
                new(
                    "The Service has no endpoints. Compare its selector with the labels of the pods.",
                    scene.Broken.Line("describe", "svc", scene.Broken.Service), scene.Broken.Line("get", "pods", "--show-labels")),
                new(
                    "Select by the label that the database's pod has.",
                    scene.Broken.Line("set", "selector", "svc", scene.Broken.Service, $"{DrillCommands.EndpointLabel}=2")),
                $"The Service {scene.Broken.Service} in {scene.Broken.Name} was applied from an old manifest, with the label of an earlier "
                    + "database as its selector. It matched no pod. Open connections hid that until a pod restarted.",
                "Kubernetes accepts a selector that matches nothing. Alert on Services without endpoints."),
        },
    ];

    /// <summary>The incidents' numbers from easy to hard. The fix of 7 includes that of 5, so it comes last.</summary>
    private static ImmutableArray<int> Course => [6, 3, 8, 1, 2, 4, 5, 7];

    private static string NoHelp => "The platform team is away until tomorrow, and you must not undo or bypass its maintenance.";

    public static Incident Find(int number) => All.First(incident => incident.Number == number);

    public static string? WhyUnknown(int? number)
    {
        if (number is null || All.Any(incident => incident.Number == number))
        {
            return null;
        }
        return $"There is no drill {number}. Use a number from 1 to {All.Length}.";
    }

    /// <summary>Returns the easiest unsolved incident, or a random one once all that the lab can run are solved.</summary>
    public static Incident Choose(ObservedState world, IEnumerable<int> solved)
    {
        var available = Course.Select(Find).Where(incident => incident.WhyUnavailable(world) is null).ToArray();
        return available.FirstOrDefault(incident => !solved.Contains(incident.Number)) ?? available.Shuffle().First();
    }

    private static IEnumerable<OperationStep> DisturbNetwork(Scene scene)
    {
        if (scene.Setup.IsSlow)
        {
            return scene.Experiment("slow", """{"action":"delay","delay":{"latency":"200ms"}}""");
        }
        return [.. scene.Experiment("silent"), scene.WaitForTimeouts()];
    }

    private static bool AreAllPodsReady(ClusterSnapshot cluster)
    {
        var nodes = Quorum.Of(cluster);
        return nodes.Ready == nodes.Size;
    }

    private static string? FindUnrecoveredDatabase(Evidence evidence) =>
        evidence.AcceptsWrites ? null : $"Nobody recovered the database in {evidence.Cluster.Name}.";

    /// <summary>An experiment that is only paused or weakened still counts, because it can cause the incident again.</summary>
    private static string? FindExperiment(Evidence evidence)
    {
        var exists = evidence.Cluster.Chaos.Find(evidence.Setup.Name) is { IsDeleted: false };
        return exists ? $"The experiment {evidence.Setup.Name} still exists in {evidence.Cluster.Name}." : null;
    }

    private static string? FindMissingPeer(Evidence evidence)
    {
        var endpoints = evidence.Cluster.Federated ?? [];
        var hasPeer = endpoints.Any(endpoint => endpoint.Ready && endpoint.Target?.Contains('/') == true);
        return hasPeer ? null : $"{ClusterConfig.Federated} in {evidence.Cluster.Name} still has no endpoint in another cluster.";
    }

    private static string? FindTightLimit(Evidence evidence)
    {
        var isRaised = evidence.AcceptsWrites && evidence.Objects.MemorySize != TightLimit;
        return isRaised ? null : $"The memory limit in {evidence.Cluster.Name} is still too low for the data.";
    }

    private static string? FindNodeOutOfService(Evidence evidence)
    {
        var isInService = evidence is { Objects.IsCordoned: false, AcceptsWrites: true };
        return isInService ? null : $"The node of {evidence.Cluster.Name} is still out of service.";
    }

    private static string? FindWrongSelector(Evidence evidence)
    {
        var selector = evidence.Objects.Selector;
        if (evidence.AcceptsWrites && selector.Contains(DrillCommands.EndpointLabel) && !selector.Contains(DrillCommands.WrongLabel))
        {
            return null;
        }
        return $"The Service in {evidence.Cluster.Name} still has a wrong selector, which does not follow the database to another pod.";
    }

    /// <summary>The shop's pod may stay on the node or return to it, because it needs no disk.</summary>
    private static string? FindNodeInUse(DrillObjects objects) => objects switch
    {
        { IsCordoned: false } => "the node was uncordoned while its disk was being replaced",
        { HasDatabasePod: true } => "a database pod ran on the node while its disk was being replaced",
        _ => null,
    };

    private static string Symptom500(Scene scene) => $"The shop in {scene.Broken.Name} returns 500.";

    private static string Symptom504(Scene scene) => $"The shop in {scene.Broken.Name} times out with 504.";

    private static Hint ListExperiments(Scene scene, string text) =>
        new(text, [.. scene.World.Clusters.Select(cluster => cluster.Line("get", "redb,reaadb,networkchaos"))]);
}
