using System.Globalization;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Operations.Storage;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations.Engine;

/// <summary>What a kind drafts, and what of the other operations forbids it: one that runs, the emergency stop.</summary>
internal sealed class OperationGuards(OperationLog log, OperationRegistry registry)
{
    /// <summary>Lists the kinds that can start during an emergency stop.</summary>
    public static string Healing => Wording.List(OperationKinds.All.Where(kind => kind.Heals).Select(kind => kind.Name));

    /// <param name="parent">The id of the operation that starts this one, and is therefore not in its way.</param>
    /// <exception cref="OperationRefusedException">The request cannot even be planned.</exception>
    public OperationDraft Draft(OperationRequest request, ObservedState world, string? parent = null)
    {
        var isSynced = registry.NotSynced is null;
        return Draft(
            request, world with { AllOperations = world.AllOperations.RemoveAll(other => other.Id == parent) }, log.Stop, isSynced);
    }

    /// <param name="isSynced">Whether the stored operations and the emergency stop have been read.</param>
    /// <exception cref="OperationRefusedException">The request cannot even be planned.</exception>
    public static OperationDraft Draft(OperationRequest request, ObservedState world, OperationStop? stop, bool isSynced = true)
    {
        var kind = request.Kind;
        var draft = kind.Draft(request, world);
        if (stop is not null && !kind.Heals)
        {
            return draft with { Refusal = Stopped(stop) };
        }

        var busy = world.AllOperations.FirstOrDefault(o => IsInTheWay(o, kind, draft));
        if (busy is not null)
        {
            return draft with { Refusal = Busy(busy, busy.Id) };
        }

        var stale = world.Clusters.FirstOrDefault(cluster => !cluster.Stale.IsEmpty && draft.Clusters.Contains(cluster.Name));
        if (kind.CausesFailure && stale is not null)
        {
            return draft with { Refusal = StaleData(stale) };
        }

        return kind.CausesFailure && !isSynced ? AskWhileStopIsUnknown(draft, request, world.Clusters[0].Name) : draft;
    }

    /// <param name="busy">Null: nothing is known of it but its id.</param>
    public static OperationRefusal Busy(OperationView? busy, string id)
    {
        var what = busy is null ? "" : $" ({busy.Kind} in {Wording.List(busy.Clusters)})";
        return OperationRefusal.Conflict(
            "Already running", $"Operation {id}{what} is already running. Wait until it ends, or cancel it.", id);
    }

    public static OperationRefusal Stopped(OperationStop stop)
    {
        var since = stop.Since.ToString("HH:mm:ss 'UTC'", CultureInfo.InvariantCulture);
        var why = stop.Reason is null ? "" : $" ({stop.Reason})";
        return OperationRefusal.Conflict(
            "Emergency stop",
            $"Stopped at {since} by {stop.By}{why}. Only {Healing} can start. Lift the stop on the console, or "
                + "with DELETE /api/v1/operations/stop.");
    }

    public static OperationRefusal StaleData(ClusterSnapshot cluster) => OperationRefusal.Conflict(
        "Stale data",
        $"What DemoApp knows of {cluster.Name} is out of date ({StaleResource.Describe(cluster.Stale)}), so it cannot tell whether a "
            + "failure is safe. Try again once the cluster can be read.");

    /// <summary>Adds the risk to a confirmation that the kind asks for anyway, because a request carries only one.</summary>
    private static OperationDraft AskWhileStopIsUnknown(OperationDraft draft, OperationRequest request, string home)
    {
        var risk = $"DemoApp has not been able to read {home} since it started, so it does not know whether the emergency stop is pressed.";
        var typed = (request as IConfirmable)?.Confirm;
        var refusal = draft.Refusal switch
        {
            { Confirm: { } name } other => OperationRefusal.Unconfirmed(other.Title, $"{other.Risk} {risk}", name, typed, "go ahead"),
            { } other => other,
            _ when request is not IConfirmable => OperationRefusal.Unreachable($"{risk} Try again in a few seconds."),
            _ when draft.Clusters.Contains(typed!) => null,
            _ => OperationRefusal.Unconfirmed("Emergency stop unknown", risk, draft.Clusters[0], typed, "go ahead"),
        };
        return draft with { Refusal = refusal, Plan = draft.Plan.Add(PlanLine.Warning(risk)) };
    }

    private static bool IsInTheWay(OperationView other, OperationKind kind, OperationDraft draft)
    {
        if (!other.IsRunning)
        {
            return false;
        }

        if (other.Kind.IsExclusive)
        {
            return !kind.Heals;
        }

        if (kind.IsBackground)
        {
            return other.Kind.IsScenario;
        }

        return other.Clusters.Intersect(draft.Clusters).Any()
            && (other.Subject == kind.Subject || other.Subject == OperationSubject.Everything);
    }
}
