using DemoApp.Features.Operations.Kinds.Federations;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Federation;

namespace DemoApp.Features.Drill;

/// <summary>One exercise: how it is caused, what the learner is told, and how the fix is judged.</summary>
/// <param name="Number">Users type it, and best times are stored under it, so it never changes.</param>
/// <param name="Title">Gives nothing away.</param>
internal sealed record Incident(int Number, string Title)
{
    /// <summary>Returns the steps that cause it. They run again if DemoApp restarts before they have ended.</summary>
    public required Func<Scene, IEnumerable<OperationStep>> Steps { get; init; }

    public required Func<Scene, Script> Script { get; init; }

    /// <summary>Returns the causes that make a finding right.</summary>
    public required Func<Setup, ImmutableArray<Cause>> Causes { get; init; }

    /// <summary>The names for the object or key that it creates, of which one is chosen at random.</summary>
    public ImmutableArray<string> Names { get; init; } = ["gameday", "resilience-check", "soak-test", "canary-eval", "quarterly-review"];

    /// <summary>Returns what it takes out in the broken cluster. Interrupting that, as its remedy may have to, is no damage.</summary>
    public required Func<Setup, Impact> Impact { get; init; }

    /// <summary>Returns a sentence about what is left of its cause; null if that is gone, and the incident is repaired.</summary>
    public required Func<Evidence, string?> FindCause { get; init; }

    /// <summary>Returns the state of the broken cluster that the task forbids, if it holds.</summary>
    public Func<DrillObjects, string?> FindForbidden { get; init; } = _ => null;

    /// <summary>The size of the data that it stores under its name. That counts as the customers' data.</summary>
    public int FillerBytes { get; init; }

    /// <summary>Whether its hints rely on Calico's federation.</summary>
    public bool NeedsCalico { get; init; }

    public string? WhyUnavailable(ObservedState world) =>
        NeedsCalico && FederationProviders.Of(world)?.Product != FederationProduct.Calico
            ? $"Drill {Number} needs the default of Lab:Federation." : null;
}

/// <summary>What an incident takes out. Each value includes those before it.</summary>
internal enum Impact
{
    None,
    ShopFails,
    DatabaseUnreachable,
    DatabaseStopped,
}

/// <summary>The broken cluster once the shops work again.</summary>
/// <param name="AcceptsWrites">Whether its own database took a write through its Service.</param>
internal sealed record Evidence(Setup Setup, ClusterSnapshot Cluster, DrillObjects Objects, bool AcceptsWrites);
