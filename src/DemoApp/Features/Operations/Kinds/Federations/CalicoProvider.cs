using System.Collections.Immutable;
using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Federation;

namespace DemoApp.Features.Operations.Kinds.Federations;

/// <summary>Federates with Calico Enterprise or Cloud, which fills a Service without a selector from the labelled Services.</summary>
internal sealed class CalicoProvider : IFederationProvider
{
    private const string Label = "federation";
    /// <summary>
    /// The label has no signature annotation, because the first release wrote none and workshop attendees set it by hand.
    /// </summary>
    private const string LabelValue = "yes";

    public FederationProduct Product => FederationProduct.Calico;

    public string Name => "Calico Enterprise or Cloud";

    public ImmutableArray<string> Story =>
    [
        "In every cluster, testdb gets the label federation=yes.",
        "The Service testdb-federated is created. Calico adds the ready databases of all clusters as its endpoints.",
    ];

    public string Exists => $"The Service {ClusterConfig.Federated} already exists.";

    public ImmutableArray<string> StoryBack =>
    [
        "The Service testdb-federated is deleted, with its endpoints.",
        "In every cluster, testdb loses its federation label.",
    ];

    public IEnumerable<OperationStep> Steps(ClusterSnapshot cluster)
    {
        var name = cluster.Name;
        yield return new(name, $"{name}: label testdb", cluster.Line("label", "svc", "testdb", $"{Label}={LabelValue}", "--overwrite"))
        {
            Needs = AccessNeeds.Label,
            Act = async (hands, ct) => await hands.Commands.Federation.LabelAsync(Label, LabelValue, isSigned: false, ct)
                ? StepProgress.Done("labelled") : StepProgress.Skipped("already labelled"),
        };
        yield return new(
            name, $"{name}: apply Service {ClusterConfig.Federated}", cluster.Line("apply", "-f", FederatedService.Manifest))
        {
            Needs = AccessNeeds.Federate,
            Act = async (hands, ct) => await hands.Commands.Federation.CreateServiceAsync(FederatedService.Read(), ct)
                ? StepProgress.Done("created") : StepProgress.Skipped("already exists"),
        };
        yield return FederationSteps.Behind(name, "Calico", "the endpoints");
    }

    /// <summary>Deletes the Service before it removes the label that the Service selects by.</summary>
    public IEnumerable<OperationStep> StepsBack(ClusterSnapshot cluster)
    {
        var name = cluster.Name;
        yield return FederationSteps.DeleteService(cluster);
        yield return new(name, $"{name}: remove the label of testdb", cluster.Line("label", "svc", "testdb", $"{Label}-"))
        {
            Needs = AccessNeeds.Label,
            Act = async (hands, ct) => FederationSteps.Seen(
                await hands.Commands.Federation.RemoveLabelAsync(Label, LabelValue, isSigned: false, ct), "removed", "not labelled"),
        };
        yield return FederationSteps.Gone(name, "Calico");
    }
}
