using System.Collections.Immutable;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Chaos;

namespace DemoApp.Features.Operations.Kinds.Faults;

/// <summary>
/// The step with which a reset ends faults: DemoApp's own, and those of others that act on the database now. The lab's clusters have no
/// other teams, so there it ends all.
/// </summary>
internal static class FaultCleanup
{
    /// <summary>Fixes the choice, so that the reset deletes nothing that its plan did not name, also after a restart.</summary>
    public static IEnumerable<KeyValuePair<string, string>> ToMarks(ObservedState world) =>
        world.Clusters.Select(cluster => KeyValuePair.Create(Mark(cluster), string.Join(' ', Choose(cluster, world))));

    public static OperationStep Step(ClusterSnapshot cluster, ImmutableDictionary<string, string> marks)
    {
        ExperimentName[] chosen =
            [.. marks.GetValueOrDefault(Mark(cluster), "").Split(' ').Select(ExperimentName.Parse).OfType<ExperimentName>()];
        var command = chosen.Length == 0 ? null : cluster.Line(["delete", .. chosen.Select(name => $"{name}")]);
        return new(cluster.Name, "delete-faults", $"{cluster.Name}: delete faults", command)
        {
            IsIdle = chosen.Length == 0,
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
                    return StepProgress.Failed(FaultAdvice.NotRemoved(cluster, stuck)) with { Continues = true };
                }

                return deleted > 0 ? StepProgress.Done($"{deleted} deleted") : StepProgress.Skipped("none found");
            },
        };
    }

    public static IEnumerable<string> Plan(ObservedState world) =>
        from cluster in world.Clusters
        from chosen in Choose(cluster, world).GroupBy(name => name.Resource, name => name.Name)
        let noun = chosen.Key == NetworkChaos.Plural ? "network fault" : "pod fault"
        select $"Deletes the {noun}{(chosen.Count() == 1 ? "" : "s")} {Wording.List(chosen)} in {cluster.Name}.";

    public static bool MayEnd(Experiment experiment, ObservedState world) =>
        world.IsLab || experiment.IsOwn || experiment is { IsInjected: true, TouchesDatabase: true };

    /// <summary>Includes the objects that running operations are about to create.</summary>
    private static IEnumerable<ExperimentName> Choose(ClusterSnapshot cluster, ObservedState world)
    {
        var existing = world.Inventory.Experiments.GetValueOrDefault(cluster.Name, cluster.Chaos.Faults.CastArray<Experiment>());
        var expected = world.Running.Where(operation => operation.Clusters.Contains(cluster.Name))
            .Select(operation => FaultTypes.Find(operation.Fault)).OfType<FaultType>().Select(type => NetworkChaos.Named(type.Name));
        return existing.Where(experiment => MayEnd(experiment, world)).Select(experiment => experiment.Id).Union(expected);
    }

    private static string Mark(ClusterSnapshot cluster) => $"{cluster.Name}/faults";
}
