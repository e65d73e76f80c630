using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations.Kinds;

/// <summary>The step with which a reset frees a full database. It deletes only the shop's own keys.</summary>
internal static class MemoryCleanup
{
    public static OperationStep Step(ClusterSnapshot cluster, ObservedState world) =>
        new(cluster.Name, "free-memory", $"{cluster.Name}: free memory if the database is full")
        {
            IsIdle = !world.IsOutOfMemory(cluster.Name),

            // An Active-Active database fills up in all clusters together.
            IsConditional = world.Names.Any(world.IsOutOfMemory),
            Act = async (context, ct) =>
            {
                long deleted = 0;
                if (context.World.IsOutOfMemory(cluster.Name))
                {
                    deleted = await context.Get<FreeMemory>()(cluster.Name, ct);
                }

                return deleted > 0 ? StepProgress.Done($"{deleted} keys deleted") : StepProgress.Skipped("nothing deleted");
            },
        };

    public static IEnumerable<PlanLine> Plan(ObservedState world) =>
        Plan([.. world.Clusters.Where(cluster => world.IsOutOfMemory(cluster.Name))], world);

    public static IEnumerable<PlanLine> Plan(ClusterSnapshot[] full, ObservedState world)
    {
        if (full.Length > 0)
        {
            yield return PlanLine.Warning($"{Wording.Database(full, world)} is out of memory. Reset deletes all carts and orders, "
                + "but no keys of other applications.");
        }
    }
}
