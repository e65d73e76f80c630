using System.Collections.Immutable;
using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Federation;

namespace DemoApp.Features.Operations.Kinds.Federations;

/// <summary>How testdb of all clusters is put behind one name with one product, and how that is taken back.</summary>
internal interface IFederationProvider
{
    FederationProduct Product { get; }

    /// <summary>As its makers call it.</summary>
    string Name { get; }

    /// <summary>What the room will see.</summary>
    ImmutableArray<string> Story { get; }

    /// <summary>Instead of it, when everything is there already.</summary>
    string Exists { get; }

    ImmutableArray<string> StoryBack { get; }

    IEnumerable<OperationStep> Steps(ClusterSnapshot cluster);

    /// <summary>Each step does nothing where there is nothing to take back, or where somebody else made it.</summary>
    IEnumerable<OperationStep> StepsBack(ClusterSnapshot cluster);
}
