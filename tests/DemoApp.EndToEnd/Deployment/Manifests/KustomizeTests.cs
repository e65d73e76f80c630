using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Deployment.Manifests;

/// <summary>The manifests render, fit together, and ask for no more than they need.</summary>
public sealed class KustomizeTests
{
    private const string Name = "app.kubernetes.io/name";
    private static readonly string[] BesideEachDeployment = ["Service", "PodDisruptionBudget", "NetworkPolicy", "ServiceAccount"];

    public static TheoryData<string> Overlays { get; } =
        new(
            "base", "overlays/lab", "overlays/single-cluster", "overlays/two-clusters", "overlays/two-clusters-faults",
            "overlays/two-clusters-federated");

    [Theory]
    [MemberData(nameof(Overlays))]
    public async Task Overlay_Rendered_FitsTogether(string folder)
    {
        var objects = await Rendered.ByKustomizeAsync(Rendered.Folder(folder));

        foreach (var deployment in objects.OfKind("Deployment"))
        {
            var labels = deployment["spec"]!["template"]!["metadata"]!["labels"]!;
            Assert.Equal("demoapp", Rendered.Text(labels[Name]));
            var container = deployment["spec"]!["template"]!["spec"]!["containers"]![0]!;
            Assert.Equal("/readyz", Rendered.Text(container["readinessProbe"]!["httpGet"]!["path"]));
            Assert.Equal("/livez", Rendered.Text(container["livenessProbe"]!["httpGet"]!["path"]));
            var space = Rendered.Text(deployment["metadata"]!["namespace"]);
            Assert.All(
                BesideEachDeployment,
                kind => Assert.Contains(objects.OfKind(kind), one => Rendered.Text(one["metadata"]!["namespace"]) == space));
            foreach (var policy in objects.OfKind("NetworkPolicy"))
            {
                Assert.Equal("demoapp", Rendered.Text(policy["spec"]!["podSelector"]!["matchLabels"]![Name]));
            }
            var (mounts, volumes) = (container["volumeMounts"]!.AsArray(), deployment["spec"]!["template"]!["spec"]!["volumes"]!.AsArray());
            Assert.Equal(
                volumes.Select(volume => Rendered.Text(volume!["name"])).Order(), mounts.Select(mount => Rendered.Text(mount!["name"])).Order());
        }
        Assert.DoesNotContain(objects, one => Rendered.Text(one["kind"]) is "ClusterRole" or "ClusterRoleBinding" or "Secret");
    }

    [Fact]
    public async Task Lab_InAPod_RequestsItsPeakMemory_AndSetsItsPortOnce()
    {
        var objects = await Rendered.ByKustomizeAsync(Rendered.Folder("overlays/lab"));

        var container = objects.OfKind("Deployment").Single()["spec"]!["template"]!["spec"]!["containers"]![0]!;
        Assert.Equal("448Mi", Rendered.Text(container["resources"]!["requests"]!["memory"]));
        var env = container["env"]!.AsArray().ToDictionary(variable => Rendered.Text(variable!["name"])!, variable => variable!["value"]);
        Assert.Equal(("http://+:8080", ""), ($"{env["Urls"]}", $"{env["ASPNETCORE_HTTP_PORTS"]}"));
    }

    [Fact]
    public async Task Lab_InAPod_HasNoRightInTheClusterAndNoWayOut()
    {
        var objects = await Rendered.ByKustomizeAsync(Rendered.Folder("overlays/lab"));

        Assert.DoesNotContain(objects, one => Rendered.Text(one["kind"]) is "Role" or "RoleBinding");
        Assert.Equal("false", Rendered.Text(objects.OfKind("Deployment").Single()["spec"]!["template"]!["spec"]!["automountServiceAccountToken"]));
        var policy = objects.OfKind("NetworkPolicy").Single()["spec"]!.AsObject();
        Assert.Contains("Egress", policy["policyTypes"]!.AsArray().Select(Rendered.Text));
        Assert.False(policy.ContainsKey("egress"), "An empty list is dropped by API servers, and each apply would say configured.");
    }

    [Theory]
    [InlineData("single-cluster", "demo-clustera")]
    [InlineData("two-clusters-faults", "demo-clustera")]
    [InlineData("two-clusters-federated", "demo-clustera")]
    [InlineData("remote-account-faults", "demo-clusterb")]
    public async Task Role_OfAnOverlay_PatchesOneRec_AndEntersOnePodOrNone(string name, string rec)
    {
        using var withoutExec = new OwnOverlay($"overlays/{name}", "components/no-exec");

        Assert.Equal([$"redisenterpriseclusters {rec}", $"pods/exec {rec}-0"], await ListAsync(Rendered.Folder($"overlays/{name}")));
        Assert.Equal([$"redisenterpriseclusters {rec}"], await ListAsync(withoutExec.Folder));

        static async Task<IEnumerable<string>> ListAsync(string folder) =>
            from role in (await Rendered.ByKustomizeAsync(folder)).OfKind("Role")
            from rule in role["rules"]!.AsArray()
            let resource = Rendered.Text(rule["resources"]![0])
            where resource == "pods/exec" || (resource, Rendered.Text(rule["verbs"]![0])) is ("redisenterpriseclusters", "patch")
            select $"{resource} {string.Join(',', rule["resourceNames"]?.AsArray().Select(Rendered.Text) ?? [])}";
    }

    [Theory]
    [InlineData("", "redis")]
    [InlineData("namespace: shop", "shop")]
    public async Task Components_WithOrWithoutANamespaceInTheOverlay_AreInThatOfTheBase(string line, string expected)
    {
        // The component gke includes gateway, which includes proxy.
        var components = Directory.GetDirectories(Rendered.Folder("components")).Select(Path.GetFileName).Except(["gateway", "proxy"]);
        using var overlay = new OwnOverlay("base", [.. components.Select(name => $"components/{name}")]);
        var file = Path.Combine(overlay.Folder, "kustomization.yaml");
        File.WriteAllLines(file, File.ReadAllLines(file).Select(one => one == "namespace: redis" ? line : one));

        var objects = await Rendered.ByKustomizeAsync(overlay.Folder);

        var namespaced = objects.Where(one => Rendered.Text(one["kind"]) is not ("ClusterRole" or "ClusterRoleBinding"));
        Assert.All(namespaced, one => Assert.Equal(expected, Rendered.Text(one["metadata"]!["namespace"])), throwIfEmpty: true);
        Assert.All(
            objects.SelectMany(one => one["subjects"]?.AsArray() ?? []),
            subject => Assert.Equal(expected, Rendered.Text(subject!["namespace"])),
            throwIfEmpty: true);
    }

    /// <summary>OpenShift gives each namespace ids of its own, and refuses pods that name others.</summary>
    [Fact]
    public async Task OpenShift_Rendered_NamesNoUserAndNoGroup()
    {
        using var overlay = new OwnOverlay("base", "components/openshift");
        var security = (await Rendered.ByKustomizeAsync(overlay.Folder)).OfKind("Deployment").Single()["spec"]!["template"]!["spec"]!["securityContext"]!;

        Assert.Equal("true", Rendered.Text(security["runAsNonRoot"]));
        Assert.DoesNotContain(security.AsObject(), one => one.Key is "runAsUser" or "runAsGroup" or "fsGroup" or "supplementalGroups");
    }

    [Fact]
    public async Task Drain_EndsBeforeTheGraceOfThePod_AndAfterThePodIsSeenNotToBeReady()
    {
        var pod = (await Rendered.ByKustomizeAsync(Rendered.Folder("base"))).OfKind("Deployment").Single()["spec"]!["template"]!["spec"]!;
        var container = pod["containers"]![0]!;
        var drain = TimeSpan.Parse(
            Rendered.Text(container["env"]!.AsArray().Single(v => Rendered.Text(v!["name"]) == "Hosting__Drain")!["value"])!, null);
        var probe = container["readinessProbe"]!;
        var unseen = TimeSpan.FromSeconds(int.Parse(probe["periodSeconds"]!.ToString(), null) * int.Parse(probe["failureThreshold"]!.ToString(), null));

        Assert.True(drain > unseen, $"A proxy that asks /readyz as the kubelet does sees it after {unseen}, the drain ends after {drain}.");
        Assert.True(drain + TimeSpan.FromSeconds(10) < TimeSpan.FromSeconds(int.Parse(pod["terminationGracePeriodSeconds"]!.ToString(), null)));
    }
}
