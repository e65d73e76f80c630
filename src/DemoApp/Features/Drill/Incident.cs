using System.Collections.Immutable;
using DemoApp.Features.Operations;
using DemoApp.Features.Operations.Kinds.Federations;
using DemoApp.Kubernetes.Federation;

namespace DemoApp.Features.Drill;

/// <summary>One exercise: how it is caused, and what the learner is told.</summary>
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

    /// <summary>Whether the broken cluster's database is down already, so that restarting its pods does no harm.</summary>
    public bool StopsDatabase { get; init; }

    /// <summary>Whether the task forbids uncordoning the broken cluster's node. Only a failover helps then, with Calico.</summary>
    public bool IsNodeOffLimits { get; init; }

    public string? WhyUnavailable(ObservedState world) =>
        IsNodeOffLimits && FederationProviders.Of(world)?.Product != FederationProduct.Calico
            ? $"Incident {Number} needs the default of Lab:Federation." : null;
}
