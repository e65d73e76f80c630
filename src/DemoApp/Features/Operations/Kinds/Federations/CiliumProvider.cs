using System.Collections.Immutable;
using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Federation;

namespace DemoApp.Features.Operations.Kinds.Federations;

/// <summary>
/// Federates with Cilium Cluster Mesh, through a global Service of the same name in every cluster. The Service is a separate one, so that
/// the route testdb still leads to the local database.
/// </summary>
internal sealed class CiliumProvider : IFederationProvider
{
    private const string Overrides = """{"apiVersion":"v1","metadata":{"annotations":{"service.cilium.io/global":"true"}}}""";

    public FederationProduct Product => FederationProduct.Cilium;

    public string Name => "Cilium Cluster Mesh";

    public ImmutableArray<string> Story =>
    [
        "In every cluster, the Service testdb-federated is created for the pods of testdb and declared global.",
        "Cilium then leads it to the ready databases of all clusters of the mesh. Without a Cluster Mesh it leads to the cluster's own only.",
    ];

    public string Exists => $"The Service {ClusterConfig.Federated} already exists.";

    public ImmutableArray<string> StoryBack => ["The Service testdb-federated is deleted in every cluster."];

    public IEnumerable<OperationStep> Steps(ClusterSnapshot cluster)
    {
        var name = cluster.Name;
        yield return new(
            name, $"{name}: create global Service {ClusterConfig.Federated}",
            cluster.Line(
                "expose", "svc", "testdb", "--name", ClusterConfig.Federated, "--labels", $"{ManagedByLabel.Key}={ManagedByLabel.Value}", "--overrides", Overrides))
        {
            Needs = AccessNeeds.CopyService,
            Act = async (hands, ct) => await hands.Commands.Federation.CopyServiceAsync(FederatedStatus.Global, "true", ct)
                ? StepProgress.Done("created") : StepProgress.Skipped("already exists"),
        };
        yield return FederationSteps.Behind(name, "Kubernetes", "the endpoints");
    }

    public IEnumerable<OperationStep> StepsBack(ClusterSnapshot cluster) =>
        [FederationSteps.DeleteService(cluster), FederationSteps.Gone(cluster.Name, "Kubernetes")];
}
