using System.Collections.Immutable;
using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Federation;

namespace DemoApp.Features.Operations.Kinds.Federations;

/// <summary>Supplies the steps that federate testdb with one product, and the steps that remove the federation.</summary>
internal interface IFederationProvider
{
    FederationProduct Product { get; }

    /// <summary>The product's official name.</summary>
    string Name { get; }

    /// <summary>The sentences that describe the effect in the plan.</summary>
    ImmutableArray<string> Story { get; }

    /// <summary>The sentence that replaces <see cref="Story"/> if the federation already exists.</summary>
    string Exists { get; }

    ImmutableArray<string> StoryBack { get; }

    IEnumerable<OperationStep> Steps(ClusterSnapshot cluster);

    /// <summary>Removes the federation. Each step skips objects that are missing or that DemoApp did not create.</summary>
    IEnumerable<OperationStep> StepsBack(ClusterSnapshot cluster);
}
