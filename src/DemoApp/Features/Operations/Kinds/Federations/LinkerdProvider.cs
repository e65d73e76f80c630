using System.Collections.Immutable;
using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Federation;

namespace DemoApp.Features.Operations.Kinds.Federations;

/// <summary>Federates with Linkerd multicluster, which creates the Service testdb-federated once testdb is labelled as a member.</summary>
internal sealed class LinkerdProvider : IFederationProvider
{
    private const string Label = "mirror.linkerd.io/federated";
    private const string LabelValue = "member";

    public FederationProduct Product => FederationProduct.Linkerd;

    public string Name => "Linkerd multicluster";

    public ImmutableArray<string> Story =>
    [
        $"In every cluster, testdb gets the label {Label}={LabelValue}.",
        "Linkerd then creates the Service testdb-federated, which leads meshed clients to the databases of all linked clusters.",
    ];

    public string Exists => $"Linkerd has already created the Service {ClusterConfig.Federated}.";

    public ImmutableArray<string> StoryBack => ["In every cluster, testdb loses its label. Linkerd then deletes the Service testdb-federated."];

    public IEnumerable<OperationStep> Steps(ClusterSnapshot cluster)
    {
        var name = cluster.Name;
        var patch = $$$$"""{"metadata":{"labels":{"{{{{Label}}}}":"{{{{LabelValue}}}}"},"annotations":{"{{{{FederationCommands.Signature}}}}":"{{{{Label}}}}"}}}""";
        yield return new(name, $"{name}: label testdb", cluster.Line("patch", "svc", "testdb", "--type", "merge", "--patch", patch))
        {
            Needs = AccessNeeds.Label,
            Act = async (hands, ct) => await hands.Commands.Federation.LabelAsync(Label, LabelValue, isSigned: true, ct)
                ? StepProgress.Done("labelled") : StepProgress.Skipped("already labelled"),
        };
        yield return FederationSteps.Behind(name, "Linkerd", $"the Service {ClusterConfig.Federated}");
    }

    /// <summary>Leaves Linkerd's own Service for Linkerd to delete, but deletes one that another product left.</summary>
    public IEnumerable<OperationStep> StepsBack(ClusterSnapshot cluster)
    {
        var name = cluster.Name;
        yield return new(name, $"{name}: remove the label of testdb", cluster.Line("label", "svc", "testdb", $"{Label}-"))
        {
            Needs = AccessNeeds.Label,
            Act = async (hands, ct) => FederationSteps.Seen(
                await hands.Commands.Federation.RemoveLabelAsync(Label, LabelValue, isSigned: true, ct), "removed", "not labelled"),
        };
        yield return FederationSteps.DeleteService(cluster, "left to Linkerd");
    }
}
