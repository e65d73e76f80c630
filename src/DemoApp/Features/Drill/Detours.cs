using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Kinds.Faults;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Drill;

/// <summary>
/// Finds what the learner's own attempts have left in one cluster that the incident's fix does not undo. The last hint begins with these
/// steps, so that it works from where the learner is. Does no I/O.
/// </summary>
internal sealed class Detours(Scene scene, Incident incident, ClusterSnapshot cluster, DrillObjects objects, DrillSpecs specs)
{
    public const string TolerateCordon =
        "[{op: add, path: /spec/template/spec/tolerations/-, value: {key: node.kubernetes.io/unschedulable, operator: Exists}}]";

    private bool IsBroken => cluster.Name == scene.Setup.Cluster;

    /// <summary>Whether the task forbids uncordoning this cluster's node, so that its shop has to fail over.</summary>
    private bool IsInMaintenance => IsBroken && incident.FindForbidden(new() { IsCordoned = false }) is not null;

    /// <summary>Returns the steps in the order in which they work: pods need the node, and the shop needs its database.</summary>
    public IEnumerable<Hint> Find()
    {
        if (!objects.Uids.ContainsKey($"rec/{cluster.RecName}"))
        {
            return [new($"The rec in {cluster.Name} was deleted, and these commands do not bring it back. Give up to restore the lab.")];
        }
        Hint?[] steps =
        [
            Uncordon(),
            objects.HasOperator ? null : StartPod(DrillSpecs.Operator, "operator"),
            objects.HasShop ? null : StartPod(DrillSpecs.Shop, "shop"),
            DeleteExperiments(),
            IsInMaintenance ? RestoreFederatedService() : RestoreDatabaseService(),
            Recover(),
            RaiseMemory(),
            RestoreRoute(),
        ];
        return steps.OfType<Hint>();
    }

    /// <summary>Returns whether the incident itself has this cause here, so that its own fix covers it.</summary>
    private bool IsCause(string kind) => incident.Causes(scene.Setup).Contains(new(kind, cluster.Name));

    private Hint? Uncordon()
    {
        if (objects.IsCordoned != true || IsInMaintenance)
        {
            return null;
        }
        return new($"The node of {cluster.Name} is cordoned: uncordon it.", cluster.Line("uncordon", DrillCommands.Node));
    }

    private Hint StartPod(string deployment, string title)
    {
        var (target, replicas) = ($"deploy/{deployment}", specs.ReplicasOf(deployment));
        var text = $"The {title} in {cluster.Name} has no pod.";
        List<string> commands = [];
        if (replicas == 0)
        {
            text += " Scale it up.";
            commands.Add(cluster.Line("scale", target, "--replicas=1"));
        }
        else if (replicas is null || objects.IsCordoned == false)
        {
            var source = IsBroken ? scene.Other : scene.Broken;
            text += $" Copy its Deployment from {source.Name}.";
            commands.Add($"{source.Line("get", target, "-o", "yaml")} | {cluster.Line("replace", "--force", "-f", "-")}");
        }
        if (IsInMaintenance)
        {
            text += " The maintenance note on the node allows it to run, so let it tolerate the cordon.";
            commands.Add(cluster.PatchLine("deploy", deployment, TolerateCordon, type: "json"));
        }
        return new(text, [.. commands, cluster.Line("rollout", "status", target, "--timeout=2m")]);
    }

    private Hint? DeleteExperiments()
    {
        var leftovers = cluster.Chaos.Faults.Where(chaos => chaos.IsInjected && chaos.Name != scene.Setup.Name);
        string[] names = [.. leftovers.Select(chaos => chaos.Name)];
        if (names.Length == 0)
        {
            return null;
        }
        return new($"Delete your own network experiments in {cluster.Name}.", EndFaultKind.Command(cluster, [.. names]));
    }

    private Hint? RestoreDatabaseService()
    {
        if (!specs.IsDatabaseServiceEdited(cluster.Service, ignoresSelector: IsCause(Causes.Selector)))
        {
            return null;
        }
        return new(
            $"The Service {cluster.Service} in {cluster.Name} was edited. Delete it, and the operator creates it again.",
            cluster.Line("delete", "svc", cluster.Service, "--wait=false"),
            cluster.Line("wait", $"svc/{cluster.Service}", "--for=create"));
    }

    private Hint? RestoreFederatedService()
    {
        if (specs.IsFederatedServiceEdited())
        {
            return new(
                $"The Service {ClusterConfig.Federated} in {cluster.Name} does not have the expected port and annotation, "
                    + "or has a selector. Replace it.",
                cluster.Line("delete", "svc", ClusterConfig.Federated), scene.CreateFederatedService);
        }
        if (!specs.HasService(ClusterConfig.Federated) && !IsCause(Causes.Node))
        {
            return new($"The Service {ClusterConfig.Federated} in {cluster.Name} is gone: create it again.", scene.CreateFederatedService);
        }
        return null;
    }

    private Hint? Recover()
    {
        if (IsInMaintenance || IsCause(Causes.Pods))
        {
            return null;
        }
        List<string> commands = [];
        var needsClusterRecovery = cluster.Rec is { IsStartingPods: false } && Quorum.Of(cluster).Ready == 0;
        if (needsClusterRecovery)
        {
            commands.Add(RecoverySteps.PatchLine(cluster));
        }

        var waitsForOperator = needsClusterRecovery || cluster.Rec is { IsStartingPods: true };
        if (waitsForOperator)
        {
            commands.Add(Scene.WaitForRecovery(cluster));
        }

        var needsDatabaseRecovery = waitsForOperator || objects.IsAwaitingRecovery;
        if (needsDatabaseRecovery && !IsCause(BreakKind.Id))
        {
            commands.Add(DatabaseRecovery.Line(cluster, []));
        }

        if (commands.Count == 0)
        {
            return null;
        }
        return new($"{cluster.Name} has lost its nodes during the drill: complete its recovery.", [.. commands]);
    }

    private Hint? RaiseMemory()
    {
        if (scene.World.Health(cluster.Name) is not { IsOutOfMemory: true } || IsCause(Causes.Memory))
        {
            return null;
        }
        return new($"The database in {cluster.Name} is full: raise its limit.", Scene.RaiseMemory(cluster));
    }

    private Hint? RestoreRoute()
    {
        var wanted = IsInMaintenance ? ClusterConfig.Federated : ClusterConfig.Own;
        if (!specs.HasRouteMap)
        {
            return new(
                $"The ConfigMap {ClusterConfig.RouteMap} in {cluster.Name} is gone: create it again.",
                cluster.Line("create", "configmap", ClusterConfig.RouteMap, $"--from-literal={ClusterConfig.RouteKey}={wanted}"));
        }
        if (cluster.Route == wanted || IsCause(Causes.Node))
        {
            return null;
        }
        return new($"The route of the shop in {cluster.Name} was changed: set it back.", RouteKind.Steps(cluster, wanted).First().Command!);
    }
}
