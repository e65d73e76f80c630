using k8s.Models;

namespace DemoApp.Kubernetes.Resources;

/// <summary>The fields that DemoApp reads of a NetworkChaos or PodChaos of Chaos Mesh.</summary>
internal sealed record ChaosResource(V1ObjectMeta Metadata, ChaosSpec? Spec, ChaosStatus? Status)
{
    public IEnumerable<ChaosRecord> Records => Status?.Experiment?.ContainerRecords?.OfType<ChaosRecord>() ?? [];
}

internal sealed record ChaosSpec(
    string? Action, string? Direction, object? Target, string?[]? ExternalTargets, ChaosLoss? Loss, ChaosDelay? Delay);

internal sealed record ChaosLoss(string? Loss);

internal sealed record ChaosDelay(string? Latency);

internal sealed record ChaosStatus(ChaosExperiment? Experiment, ChaosCondition?[]? Conditions);

internal sealed record ChaosExperiment(string? DesiredPhase, ChaosRecord?[]? ContainerRecords);

/// <param name="Id">Either namespace/pod or namespace/pod/container.</param>
/// <param name="SelectorKey">Whether spec.selector or spec.target chose the pod.</param>
internal sealed record ChaosRecord(string? Id, string? Phase, string? SelectorKey);

internal sealed record ChaosCondition(string? Type, string? Status);
