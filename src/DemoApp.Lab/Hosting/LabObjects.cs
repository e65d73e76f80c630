using System.Net;
using System.Text.Json.Nodes;
using DemoApp.Lab.Controllers;
using DemoApp.Lab.Controllers.Chaos;
using DemoApp.Lab.Controllers.Databases;
using DemoApp.Lab.Controllers.Federation;
using DemoApp.Lab.Controllers.Pods.Nodes;
using DemoApp.Lab.KubeApi.Http;
using k8s;
using k8s.Models;

namespace DemoApp.Lab.Hosting;

/// <summary>
/// What a person installs before the workshop: the definition, the operator, the rec. The operator makes the rest. Idempotent.
/// </summary>
/// <param name="client">Of the cluster.</param>
/// <param name="ns">The namespace all of it is in.</param>
/// <param name="rec">Name of the rec.</param>
/// <param name="time">For waiting.</param>
/// <param name="at">Where the lab's node is; null: in a cluster that is the lab's own.</param>
/// <param name="federation">What the cluster federates services with.</param>
internal sealed class LabObjects(
    Kubernetes client, string ns, string rec, TimeProvider time, NodeEndpoint? at = null, LabFederation federation = LabFederation.Calico)
{
    private const string CustomResourceDefinitions = "apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private const string ClusterRoles = "apis/rbac.authorization.k8s.io/v1/clusterroles";
    private const string NetworkChaosDefinition = $"{ChaosResource.NetworkPlural}.{ChaosResource.Group}";
    private static readonly TimeSpan EstablishedPoll = TimeSpan.FromMilliseconds(20);
    private static readonly Dictionary<string, string> RecLabels = new()
    {
        [LabNames.AppLabel] = LabNames.AppValue,
        [LabNames.DisposableLabel] = "true",
    };

    private static readonly (string Name, string File)[] Definitions =
    [
        ($"{LabNames.RecPlural}.{LabNames.RecGroup}", "rec-crd.yaml"),
        ($"{DatabaseResource.Plural}.{LabNames.RecGroup}", "redb-crd.yaml"),
        ($"{ReaadbController.Plural}.{LabNames.RecGroup}", "reaadb-crd.yaml"),
        (NetworkChaosDefinition, "network-chaos-crd.yaml"),
        ($"{ChaosResource.PodPlural}.{ChaosResource.Group}", "pod-chaos-crd.yaml"),
    ];

    private readonly ManifestSender manifests = new(client);

    private Manifest[] Settings =>
    [
        Read(ClusterRoles, "rec-view-role.yaml"),
        Read(ClusterRoles, "rec-edit-role.yaml"),
        Read($"api/v1/namespaces/{ns}/configmaps", "environment.yaml"),
        Read($"api/v1/namespaces/{ns}/configmaps", "demoapp-route.yaml"),
        Read($"api/v1/namespaces/{ns}/secrets", "secret.yaml"),
    ];

    private Manifest[] Accounts =>
    [
        Read($"api/v1/namespaces/{ns}/serviceaccounts", "default-account.yaml"),
        Read($"api/v1/namespaces/{ns}/serviceaccounts", "account.yaml", ("ACCOUNT", LabNames.OperatorDeployment)),
        Read($"api/v1/namespaces/{ns}/serviceaccounts", "account.yaml", ("ACCOUNT", rec)),
    ];

    private Manifest[] Deployments =>
    [
        Read($"apis/apps/v1/namespaces/{ns}/deployments", "operator.yaml"),
        Read($"apis/apps/v1/namespaces/{ns}/deployments", "demoapp.yaml"),
    ];

    private Manifest Node => Read("api/v1/nodes", "node.yaml");

    private Manifest Namespace => Read("api/v1/namespaces", "namespace.yaml");

    /// <summary>Returns what <see cref="ApplyAsync"/> installs in the lab's own cluster, each with the path of its collection.</summary>
    public IEnumerable<(string Collection, object Manifest)> List(RemoteClusterApi remotes)
    {
        var definitions = Definitions.Concat(FederationProducts.GetDefinitions(federation))
            .Select(one => Read(CustomResourceDefinitions, one.File, ("GROUP", remotes.Group), ("VERSION", remotes.Version)));
        Manifest[] files = [Node, Namespace, .. definitions, .. Settings, .. Accounts, .. Deployments];
        return files.Select(file => (file.Collection, (object)Body.FromYaml(file.Yaml)!))
            .Append(($"apis/{LabNames.RecGroup}/{LabNames.RecVersion}/namespaces/{ns}/{LabNames.RecPlural}", Rec()));
    }

    /// <returns>How the cluster serves RemoteClusterConfigurations.</returns>
    public async Task<RemoteClusterApi> ApplyAsync(CancellationToken ct)
    {
        await NodeAsync(ct);
        await CreateAsync(Namespace, ct);
        var remotes = DefineRemotesAsync(ct);
        await Task.WhenAll(
        [
            .. Definitions.Select(one => DefineAsync(one.Name, one.File, ct)),
            .. Settings.Select(manifest => CreateAsync(manifest, ct)),
            WorkloadsAsync(ct),
            remotes,
        ]);
        await client.CustomObjects.CreateNamespacedCustomObjectAsync(
            Rec(), LabNames.RecGroup, LabNames.RecVersion, ns, LabNames.RecPlural, cancellationToken: ct).Unless(HttpStatusCode.Conflict);
        await LabelRecAsync(ct);
        return await remotes;
    }

    /// <summary>The rec of an earlier release lacks the label.</summary>
    private Task LabelRecAsync(CancellationToken ct)
    {
        var patch = new V1Patch(new { metadata = new { labels = RecLabels } }, V1Patch.PatchType.MergePatch);
        return client.CustomObjects.PatchNamespacedCustomObjectAsync(
            patch, LabNames.RecGroup, LabNames.RecVersion, ns, LabNames.RecPlural, rec, cancellationToken: ct);
    }

    /// <summary>Accounts first: admission refuses the pods of a deployment whose account is not there.</summary>
    private async Task WorkloadsAsync(CancellationToken ct)
    {
        await Task.WhenAll(Accounts.Select(account => CreateAsync(account, ct)));
        foreach (var deployment in Deployments)
        {
            await CreateAsync(deployment, ct);
        }
    }

    private async Task<RemoteClusterApi> DefineRemotesAsync(CancellationToken ct)
    {
        if (federation != LabFederation.Calico)
        {
            await UninstallOtherProductsAsync(ct);
            await Task.WhenAll(FederationProducts.GetDefinitions(federation).Select(one => DefineAsync(one.Name, one.File, ct)));
            return RemoteClusterApi.Public;
        }
        var (remotes, isServed) = await RemoteClusterApis.FindAsync(client, ct);
        if (!isServed)
        {
            await UninstallOtherProductsAsync(ct);
            await DefineAsync(remotes.Definition, "remote-cluster-crd.yaml", ct, ("GROUP", remotes.Group), ("VERSION", remotes.Version));
        }
        return remotes;
    }

    /// <summary>In clusters that are not the lab's own, a definition may be somebody else's.</summary>
    private async Task UninstallOtherProductsAsync(CancellationToken ct)
    {
        if (at is not { IsGuest: true })
        {
            await new FederationUninstaller(client, ns).UninstallAllExceptAsync(federation, ct);
        }
    }

    private async Task DefineAsync(string name, string file, CancellationToken ct, params (string, string)[] blanks)
    {
        await CreateAsync(Read(CustomResourceDefinitions, file, blanks), ct);
        var path = $"{CustomResourceDefinitions}/{name}";
        JsonNode? installed;
        while (!IsEstablished(installed = await manifests.GetAsync(path, ct)))
        {
            await Task.Delay(EstablishedPoll, time, ct);
        }

        // Earlier releases installed these definitions without labels or annotations, and with fewer fields or actions. Redis' own have
        // labels, and Chaos Mesh's have annotations.
        var mayBeOutdated = name.EndsWith(LabNames.RecGroup, StringComparison.Ordinal)
            || (name == NetworkChaosDefinition
                && !installed!.ToJsonString().Contains(NetworkEffects.DeadConnections, StringComparison.Ordinal));
        if (mayBeOutdated && at is not { IsGuest: true }
            && installed?["metadata"] is { } metadata && (metadata["labels"] ?? metadata["annotations"]) is null)
        {
            await manifests.ApplyAsync(path, LabManifests.Text(file, []), ct);
        }
    }

    private static bool IsEstablished(JsonNode? definition) => (definition?["status"]?["conditions"] as JsonArray ?? [])
        .Any(c => c?["type"]?.GetValue<string>() == "Established" && c["status"]?.GetValue<string>() == "True");

    private Manifest Read(string collection, string file, params (string, string)[] blanks) =>
        new(collection, LabManifests.Text(file, [("REC", rec), ("NAMESPACE", ns), .. blanks]));

    private Task CreateAsync(Manifest manifest, CancellationToken ct) => manifests.CreateAsync(manifest.Collection, manifest.Yaml, ct);

    /// <summary>Beside genuine nodes: with its taint, and without the labels by which clusters give every node their own pods.</summary>
    private Task NodeAsync(CancellationToken ct)
    {
        if (at is not { IsGuest: true })
        {
            return CreateAsync(Node, ct);
        }
        var node = LabManifests.Read<V1Node>("node.yaml");
        node.Metadata.Labels = new Dictionary<string, string> { ["kubernetes.io/hostname"] = LabNames.Node };
        node.Spec = new V1NodeSpec { Taints = [new V1Taint { Key = LabNames.NodeTaint, Effect = "NoSchedule" }] };
        return client.CoreV1.CreateNodeAsync(node, cancellationToken: ct).Unless(HttpStatusCode.Conflict);
    }

    private object Rec() => new
    {
        apiVersion = $"{LabNames.RecGroup}/{LabNames.RecVersion}",
        kind = LabNames.RecKind,
        metadata = new { name = rec, @namespace = ns, labels = RecLabels },
        spec = new
        {
            nodes = 3,
            redisEnterpriseImageSpec = new { versionTag = "7.22.0-28" },
            persistentSpec = new { enabled = true, volumeSize = "1Gi" },
        },
    };

    private sealed record Manifest(string Collection, string Yaml);
}
