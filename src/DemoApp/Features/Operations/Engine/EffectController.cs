using DemoApp.Features.Operations.Model;
using DemoApp.Features.Operations.Storage;

namespace DemoApp.Features.Operations.Engine;

/// <summary>
/// Notes on each finished operation whether its result is outdated, which kind would undo it, and what its kind observes. These are
/// one update, so that no client sees an undo without the damage that it would repair.
/// </summary>
internal sealed class EffectController(OperationLog log, OperationRegistry registry, OperationGuards guards) : IOperationController
{
    public Task ReconcileAsync(OperationView view, ObservedState world, CancellationToken ct)
    {
        if (view.IsRunning)
        {
            return Task.CompletedTask;
        }

        // An old operation may name a cluster that is no longer configured.
        var origin = view.Clusters.All(cluster => world.Names.Contains(cluster) && world.IsSeen(cluster))
            ? registry.OriginOf(view.Id) : null;
        var isLatest = OperationOrder.IsLatest(view, log.Current);
        var outdated = OperationOrder.IsOutdated(view, log.Current, () => origin is null || view.Kind.IsInEffect(view, origin, world));
        var undo = isLatest && origin is not null ? FindUndo(view, origin, world) : null;
        log.Note(view.Id, known => known.Kind.Observe(known with { Undo = undo, Outdated = outdated }, isLatest, world));
        return Task.CompletedTask;
    }

    private OperationKind? FindUndo(OperationView view, OperationOrigin origin, ObservedState world)
    {
        if (!view.Kind.IsInEffect(view, origin, world))
        {
            return null;
        }

        try
        {
            if (!view.Kind.CanUndo || view is { Status: OperationStatus.Succeeded, ChangedNothing: true })
            {
                return null;
            }

            var request = view.Kind.Undo(view, origin, world);
            return guards.Draft(request, world).Refusal is null ? request.Kind : null;
        }
        catch (OperationRefusedException)
        {
            return null;
        }
    }
}
