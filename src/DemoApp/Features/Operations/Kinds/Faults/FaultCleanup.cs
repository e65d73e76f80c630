using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Chaos;

namespace DemoApp.Features.Operations.Kinds.Faults;

/// <summary>
/// The step with which a reset ends faults: DemoApp's own, and those of others that act on the database now. The lab's clusters have no
/// other teams, so there it ends all. <see cref="ForeignFaults"/> decides when it asks first.
/// </summary>
internal static class FaultCleanup
{
    /// <summary>Fixes the choice, so that the reset deletes nothing that its plan did not name, also after a restart.</summary>
    public static IEnumerable<KeyValuePair<string, string>> ToDecisions(ResetRequest request, ObservedState world) =>
        world.Clusters.Select(cluster => KeyValuePair.Create(DecisionKey(cluster), string.Join(' ', Choose(cluster, request, world))));

    public static IEnumerable<OperationRisk> FindRisks(ResetRequest request, ObservedState world) =>
        from cluster in world.Clusters
        let foreign = FindForeign(cluster, world)
        where foreign.NeedConfirmation(world) && !LeavesForeign(cluster, request, world)
        select foreign.ToRisk();

    public static OperationStep Step(
        ClusterSnapshot cluster, ResetRequest request, ImmutableDictionary<string, string> decisions, ObservedState world)
    {
        ChaosName[] chosen =
            [.. decisions.GetValueOrDefault(DecisionKey(cluster), "").Split(' ').Select(ChaosName.Parse).OfType<ChaosName>()];
        var command = chosen.Length == 0 ? null : cluster.Line(["delete", .. chosen.Select(name => $"{name}")]);
        var foreign = FindForeign(cluster, world);
        return new(cluster.Name, "delete-faults", $"{cluster.Name}: delete faults", command)
        {
            IsIdle = chosen.Length == 0,
            Facts = LeavesForeign(cluster, request, world) ? StepFacts.LeftUnchanged.Of(foreign.Description) : foreign.DeletionFacts,
            Needs = AccessNeeds.DeleteFaults,
            Writes = [.. chosen.Select(ChaosCommands.Delete)],
            Act = async (context, ct) =>
            {
                var deleted =
                    (await Task.WhenAll(chosen.Select(name => context.Commands.Chaos.DeleteAsync(name, ct)))).Count(found => found);
                context.Progress("waiting for Chaos Mesh");

                var stuck = await context.Commands.Chaos.WaitUntilGoneAsync(chosen, FaultKind.Timeout, ct);
                if (stuck.Length > 0)
                {
                    // A fault that cannot be undone fails the reset, but must not keep it from restoring the rest.
                    return new StepProgress(ProgressState.FailedButContinues, FaultAdvice.NotRemoved(cluster, stuck));
                }

                return deleted > 0 ? StepProgress.Done($"{deleted} deleted") : StepProgress.Skipped("none found");
            },
        };
    }

    public static IEnumerable<string> Plan(ResetRequest request, ObservedState world) =>
        from cluster in world.Clusters
        from chosen in Choose(cluster, request, world).GroupBy(name => name.Resource, name => name.Name)
        let noun = chosen.Key == NetworkChaos.Plural ? "network fault" : "pod fault"
        select $"Deletes the {noun}{(chosen.Count() == 1 ? "" : "s")} {Wording.List(chosen)} in {cluster.Name}.";

    public static bool MayEnd(ChaosObject experiment, ObservedState world) =>
        world.IsLab || experiment.IsOwn || experiment is { IsInjected: true, TouchesDatabase: true };

    /// <summary>Includes the objects that running operations are about to create.</summary>
    private static IEnumerable<ChaosName> Choose(ClusterSnapshot cluster, ResetRequest request, ObservedState world)
    {
        var left = LeavesForeign(cluster, request, world) ? FindForeign(cluster, world).Names : [];
        var expected = world.Running.Where(operation => operation.Clusters.Contains(cluster.Name))
            .Select(operation => FaultTypes.Find(operation.Fault)).OfType<FaultType>().Select(type => NetworkChaos.Named(type.Name));
        return FindExisting(cluster, world).Select(experiment => experiment.Id).Union(expected).Except(left);
    }

    private static bool LeavesForeign(ClusterSnapshot cluster, ResetRequest request, ObservedState world) =>
        request.IsUnattended && request.Confirm != cluster.Name && FindForeign(cluster, world).NeedConfirmation(world);

    private static ForeignFaults FindForeign(ClusterSnapshot cluster, ObservedState world) => new(cluster, FindExisting(cluster, world));

    private static IEnumerable<ChaosObject> FindExisting(ClusterSnapshot cluster, ObservedState world) =>
        world.Inventory.Experiments.GetValueOrDefault(cluster.Name, cluster.Chaos.Faults.CastArray<ChaosObject>())
            .Where(experiment => MayEnd(experiment, world));

    private static string DecisionKey(ClusterSnapshot cluster) => $"{cluster.Name}/faults";
}
