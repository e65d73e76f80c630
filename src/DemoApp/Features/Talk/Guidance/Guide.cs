using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Engine;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Kinds.Faults;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;
using DemoApp.Redis;

namespace DemoApp.Features.Talk.Guidance;

/// <summary>Chooses the next step for one cluster. It asks the guards about every action, so it offers none that they refuse.</summary>
internal sealed class Guide(ClusterSnapshot cluster, ObservedState world, OperationStop? stop)
{
    private const string CheckSetup = "Run the check in the tab Setup.";
    private const string ForThePods = "Waiting for the pods";
    private const string ForTheDatabase = "Waiting for the database";

    private readonly string name = cluster.Name;
    private readonly ClusterDiagnosis diagnosis = world.Diagnose(cluster.Name);

    public static NextAction StartOver { get; } = new(StepNames.Again, "Start over", ResetKind.Request);

    private NextAction Break => new(StepNames.Break, $"{StepNames.Break} {name}", new BreakRequest([name]));

    private NextAction Repair => new(StepNames.Repair, $"{StepNames.Repair} {name}", new RepairRequest(name));

    private static NextAction Reset => new(StepNames.Reset, $"{StepNames.Reset} everything", ResetKind.Request);

    private NextAction? FailBack => diagnosis.Facts.IsRerouted
        ? new(StepNames.FailBack, $"{StepNames.FailBack} to {name}", new RouteRequest(TestdbRoute.Own, name)) : null;

    public NextStep Next(OutageStatus outage)
    {
        if (!cluster.HasKubernetes)
        {
            return NextStep.None;
        }

        if (world.Running.FirstOrDefault(operation => operation.Story is null && operation.Clusters.Contains(name)) is { } running)
        {
            return WhileRunning(running);
        }

        if (!cluster.Connected || world.Health(name) is not { Status: not TestdbStatus.Unknown, TunnelError: null })
        {
            return FailOverOr(new($"DemoApp cannot see the state of {name} right now. {CheckSetup}"));
        }

        return diagnosis.Phase switch
        {
            ClusterPhase.AwaitingRepair => FailOverOr(
                Offer("The operator restores only the cluster. The database needs a recovery with rladmin.", Repair) with
                {
                    IsEvident = !diagnosis.Facts.IsShopDown,
                }),
            // A fault that is not injected yet, or no longer, has to be ended too.
            _ when cluster.Chaos.Faults.Any(chaos => chaos.IsShown) => DuringFault(),
            ClusterPhase.Recovering => DuringRecovery(),
            ClusterPhase.Down => WhileDown(),
            _ => WhileServing(outage),
        };
    }

    /// <summary>A break runs until the pods are back, and the shop can fail over meanwhile.</summary>
    private NextStep WhileRunning(OperationView running)
    {
        var failOver = running.Kind.Intent == Intent.Fail ? FailOver() : null;
        var step = running.Kind is BreakKind ? DuringRecovery() : Wait("", "", failOver);
        return step with
        {
            Waiting = running.Kind switch
            {
                FederateKind => "Failing over",
                ResetKind => "Resetting everything",
                BreakKind when diagnosis.TimesOut => step.Waiting,
                _ => running.Kind.Verbs(name).Doing,
            },
            Kubectl = [.. running.Steps.Where(view => view.Role != StepRole.Idle).Select(view => view.Command).OfType<string>()],
        };
    }

    private NextStep DuringRecovery() => diagnosis.TimesOut && diagnosis.Nodes.Ready == diagnosis.Nodes.Total
        ? Wait("The operator is about to finish.", "Waiting for the operator", FailOver())
        : Wait("First watch how the operator brings the pods back.", ForThePods, FailOver()) with { IsEvident = true };

    private NextStep DuringFault()
    {
        var fault = NetworkFaults.FindBlocking(cluster) ?? cluster.Chaos.Faults.First(chaos => chaos.IsShown);
        var endFault = new NextAction(StepNames.EndFault, $"{StepNames.EndFault} in {name}", new EndFaultRequest([name]));
        var note = FaultTypes.Classify(fault)?.EndNote;
        if (fault is { IsInjected: true, IsDeleted: true })
        {
            return Offer($"Chaos Mesh has not undone the network fault {fault.Name} yet. {note}".TrimEnd(), endFault, FailOver());
        }

        var step = Offer($"The fault needs no repair, and only has to end. {note}".TrimEnd(), endFault, FailOver());
        return step with { IsEvident = note is null };
    }

    private NextStep WhileServing(OutageStatus outage)
    {
        if (diagnosis.Facts.IsShopDown && FailBack is { } failBack)
        {
            return Offer("The shop's own database serves, so the shop can return to it.", failBack);
        }

        if (diagnosis.Facts.LacksPods)
        {
            return Wait("Kubernetes starts the missing pods without a person.", ForThePods, Break, FailBack) with { IsEvident = true };
        }

        if ((outage.Ending?.Cluster ?? outage.Cluster) == name && outage.IsOver)
        {
            return Offer("Starting over resets everything for the next outage.", StartOver, FailBack, Break);
        }

        // A story has its ending only after its reset.
        if (outage.Cluster == name && outage.Phase == OutagePhase.Repaired)
        {
            return Offer("A reset returns every shop to its own database.", Reset, FailBack);
        }

        return Offer($"Delete all database pods of {name}, and watch what happens to its shop.", Break, FailBack);
    }

    private NextStep WhileDown()
    {
        if (world.IsOutOfMemory(name))
        {
            return Offer($"{Wording.Database(cluster)} is out of memory. A reset frees it.", Reset);
        }

        if (NodeLoss.IsLost(cluster, world))
        {
            return FailOverOr(Offer($"{name} does not come back by itself. A reset recovers the cluster and its database.", Reset));
        }

        if (NodeLoss.IsInError(cluster))
        {
            return FailOverOr(Offer($"{name} is in state Error. A reset tries to bring its database back.", Reset));
        }

        if (RepairKind.Rejection(cluster, world) is { } rejection)
        {
            return FailOverOr(new($"{rejection}. {CheckSetup}"));
        }

        if (diagnosis is { OpenIncident.LostPods: > 0, Nodes.Quorum: true, Facts.LacksPods: false })
        {
            return Wait("The lost pods are back, so the database may return by itself.", ForTheDatabase, FailOver(), Repair, Reset);
        }

        if (diagnosis.Nodes.Quorum == false || diagnosis.OpenIncident is { LostPods: > 0 })
        {
            return Wait(
                "Kubernetes replaces the lost pods. The database returns once most of them are ready.", ForThePods, FailOver(), Reset);
        }

        if (diagnosis is { Repair: RepairNeed.Unknown, HasBeenHealthy: false })
        {
            return FailOverOr(Offer(
                $"{Wording.Database(cluster)} has not served since DemoApp started. Repair it if it was broken before. "
                    + $"Otherwise its address may be wrong. {CheckSetup}",
                Repair));
        }

        return FailOverOr(Wait("DemoApp has seen no cause, so the database may return by itself.", ForTheDatabase, Repair));
    }

    /// <summary>Attendees come first: while the shop can fail over, the remedy for its database is only an alternative.</summary>
    private NextStep FailOverOr(NextStep remedy)
    {
        if (FailOver() is not { } failOver)
        {
            return remedy;
        }

        var (why, how) = diagnosis.Phase == ClusterPhase.AwaitingRepair
            ? ("It may stay down until somebody repairs it.", "The shop can use another cluster's copy of the data.")
            : (remedy.Advice, "The shop can fail over meanwhile.");
        if (FederateKind.FindReplaced(failOver.Request, world) is not null)
        {
            how = FederateKind.GroupTakesOver;
        }
        return Offer($"{why} {how}", failOver, [remedy.Action, .. remedy.Others]);
    }

    private NextAction? FailOver()
    {
        var others = ImpactSummary.Left([name], world);
        // Only the route group works without the API server.
        var hasFailover = cluster.Connected ? diagnosis.Facts.IsRerouted : diagnosis.Facts.Route == TestdbRoute.Group;
        if (!diagnosis.Facts.IsShopDown || hasFailover || others.Length == 0)
        {
            return null;
        }

        var allowed = FederateKind.Failovers(name, world).Where(request => Refusal(request) is null).ToArray();
        var label = $"{StepNames.FailOver} to {(others is [var only] ? only.Name : "the other clusters")}";
        return allowed is [var best, ..] ? new(StepNames.FailOver, label, best) { Fallback = allowed.ElementAtOrDefault(1) } : null;
    }

    private NextStep Offer(string advice, NextAction action, params NextAction?[] others) => Refusal(action.Request) is { } refusal
        ? new(refusal.Detail) { Others = [.. Allowed(others)] }
        : new(advice) { Action = action, Kubectl = action.Request.Draft(world).Kubectl, Others = [.. Allowed(others)] };

    private NextStep Wait(string advice, string waiting, params NextAction?[] others) =>
        new(advice) { Waiting = waiting, Kubectl = [cluster.Line("get", "pods", "-w")], Others = [.. Allowed(others)] };

    private IEnumerable<NextAction> Allowed(NextAction?[] actions) =>
        actions.OfType<NextAction>().Where(action => Refusal(action.Request) is null);

    /// <summary>A missing confirmation does not count, because the console asks for it.</summary>
    private OperationRefusal? Refusal(OperationRequest request)
    {
        try
        {
            return OperationGuards.Draft(request, world, stop).Refusal is { Confirm: null } refusal ? refusal : null;
        }
        catch (OperationRefusedException e)
        {
            return e.Refusal;
        }
    }
}
