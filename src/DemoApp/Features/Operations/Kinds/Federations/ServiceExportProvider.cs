using System.Collections.Immutable;
using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Federation;

namespace DemoApp.Features.Operations.Kinds.Federations;

/// <summary>Federates with the Multi-Cluster Services API: each cluster exports its testdb, and all clusters import it.</summary>
internal sealed class ServiceExportProvider : IFederationProvider
{
    private const string Controller = "The Multi-Cluster Services controller";

    /// <summary>GKE needs longer, because it sets up DNS, firewall rules and health checks before the first import.</summary>
    private static readonly TimeSpan GoogleLimit = TimeSpan.FromMinutes(8);

    public FederationProduct Product => FederationProduct.MultiClusterServices;

    public string Name => "Multi-Cluster Services";

    public ImmutableArray<string> Story =>
    [
        "Every cluster exports testdb by a ServiceExport.",
        "The ready databases of all clusters are then behind testdb.redis.svc.clusterset.local.",
    ];

    public string Exists => "testdb is already imported in every cluster.";

    public ImmutableArray<string> StoryBack => ["The ServiceExport of testdb is deleted in every cluster."];

    public IEnumerable<OperationStep> Steps(ClusterSnapshot cluster)
    {
        var (name, api) = (cluster.Name, ApiOf(cluster));
        yield return new(name, $"{name}: export testdb", cluster.Line("apply", "-f", ServiceExport.ManifestOf(api.Group)))
        {
            Needs = AccessNeeds.Export(api.Group),
            Act = async (hands, ct) => await hands.Commands.Federation.ExportAsync(api, ct) ? StepProgress.Done("exported") : StepProgress.Skipped(
                "already exported"),
        };
        yield return FederationSteps.Behind(
            name, Controller, "the ServiceImport testdb", api.Group == ServiceExport.GoogleGroup ? GoogleLimit : null);
    }

    /// <summary>
    /// Does not wait for the import to disappear, because it stays while any cluster exports testdb. Also deletes a Service that another
    /// product may have left.
    /// </summary>
    public IEnumerable<OperationStep> StepsBack(ClusterSnapshot cluster)
    {
        var (name, api) = (cluster.Name, ApiOf(cluster));
        yield return new(
            name, $"{name}: stop exporting testdb", cluster.Line("delete", $"{ServiceExport.Plural}.{api.Group}", "testdb", "--ignore-not-found"))
        {
            Needs = AccessNeeds.StopExport(api.Group),
            Act = async (hands, ct) => FederationSteps.Seen(await hands.Commands.Federation.StopExportAsync(api, ct), "deleted", "not exported"),
        };
        yield return FederationSteps.DeleteService(cluster);
    }

    private static FederationApi ApiOf(ClusterSnapshot cluster) =>
        cluster.Federations?.FirstOrDefault(api => api.Product == FederationProduct.MultiClusterServices)
            ?? new(FederationProduct.MultiClusterServices, ServiceExport.Group, "v1alpha1");
}
