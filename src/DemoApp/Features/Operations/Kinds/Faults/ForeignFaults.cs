using System.Text.Json;
using DemoApp.Features.Operations.Engine;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Chaos;

namespace DemoApp.Features.Operations.Kinds.Faults;

/// <summary>Experiments in one cluster that DemoApp did not create. They may be another team's, so none is deleted unnoticed.</summary>
internal sealed class ForeignFaults(ClusterSnapshot cluster, IEnumerable<ChaosObject> experiments)
{
    private static readonly StepFact<string> Deleted = new("deletedFaults");

    public ImmutableArray<ChaosName> Names { get; } = [.. experiments.Where(fault => !fault.IsOwn).Select(fault => fault.Id)];

    /// <summary>Reads like "the fault networkchaos/soak in a, which DemoApp did not create".</summary>
    public string Description =>
        $"the fault{(Names.Length == 1 ? "" : "s")} {Wording.List(Names.Select(name => $"{name}"))} in {cluster.Name}, "
        + "which DemoApp did not create";

    /// <summary>The facts of the step that deletes them; null if there are none.</summary>
    public ImmutableDictionary<string, JsonElement>? DeletionFacts => Names.IsEmpty ? null : Deleted.Of(Description);

    /// <returns>A sentence, which begins with a space, for each cluster in which the operation has deleted some.</returns>
    public static string DescribeDeleted(Operation operation) =>
        string.Concat(Deleted.In(operation.Steps.Where(step => step.Status == StepStatus.Succeeded)).Select(what => $" Deleted {what}."));

    public bool NeedConfirmation(ObservedState world) => !Names.IsEmpty && !DisposableGuard.IsDisposable(cluster, world);

    public OperationRisk ToRisk() => new(
        "Not DemoApp's experiment", cluster.Name,
        $"This deletes {Description}. Another team may be running an experiment, and {cluster.Name} is not labelled as disposable.");
}
