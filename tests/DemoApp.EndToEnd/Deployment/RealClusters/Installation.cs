using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Deployment.RealClusters;

/// <summary>Installs and removes DemoApp by running the code blocks of the manual on a copy of the manifests.</summary>
internal sealed partial class Installation(ControlPlanes clusters)
{
    private const string Kinds = "configmaps,leases,secrets,services,endpoints,deployments,replicasets,pods,roles,rolebindings,"
        + "serviceaccounts,networkpolicies,poddisruptionbudgets";

    private static readonly string Home = ControlPlanes.Names[0];

    private string[] before = [];

    /// <summary>The steps for real clusters. The first one sets the variables that the others and the removal use.</summary>
    public static string[] Steps => ManualPage.Hosting.BlocksUnder("With Redis Enterprise");

    public static string Removal => Assert.Single(ManualPage.Hosting.BlocksUnder("Removal"));

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public Task<DemoProgram> StartLabAsync(string database) => DemoProgram.StartAsync(
        "0.05", $"--Lab:Kubeconfig={clusters.Kubeconfig}", $"--Lab:DatabaseName={database}", $"--Lab:TestdbPort={FreeLabPort()}");

    /// <summary>Copies the manifests, and notes what the clusters hold.</summary>
    public async Task PrepareAsync()
    {
        await RunAsync($"cp -R '{Path.Combine(Repository.Root, "k8s")}' .");
        foreach (var cluster in ControlPlanes.Names)
        {
            // A real cluster does not have the lab's stand-ins for DemoApp.
            await clusters.KubectlAsync(cluster, "delete deployment/demoapp configmap/demoapp-route");
        }
        before = await Until.SeenAsync(
            "clusters without DemoApp", ListAsync,
            names => !names.Any(name => name.Contains("pod/demoapp", StringComparison.Ordinal)));
    }

    public Task AssertNothingLeftAsync() => Until.SeenAsync(
        "the same objects as before the installation",
        async () => await ListAsync() is var now ? string.Join(", ", now.Except(before).Concat(before.Except(now))) : "",
        difference => difference.Length == 0);

    /// <param name="lab">Runs the database shopdb, at addresses of this machine.</param>
    public async Task InstallAsync(DemoProgram lab)
    {
        var patch = Assert.Single(ManualPage.Hosting.BlocksUnder("A database with another name", "yaml"));
        foreach (var overlay in (string[])["two-clusters", "remote-account"])
        {
            await File.AppendAllTextAsync(PathOf($"k8s/overlays/{overlay}/kustomization.yaml"), patch, Ct);
        }
        // Faults need a running DemoApp pod, and the only node is the lab's.
        await File.AppendAllTextAsync(
            PathOf("k8s/overlays/two-clusters/kustomization.yaml"),
            """
            - target: {kind: Deployment}
              patch: |
                - {op: add, path: /spec/template/spec/tolerations, value: [{key: demoapp/lab, operator: Exists}]}
            """,
            Ct);
        var file = PathOf("k8s/overlays/two-clusters/clusters.env");
        var settings = (await File.ReadAllLinesAsync(file, Ct)).Where(line => !line.Contains("__Testdb=", StringComparison.Ordinal));
        await File.WriteAllLinesAsync(
            file,
            settings.Concat(lab.TestdbPorts.SelectMany((port, n) => (string[])
            [
                $"Clusters__{n}__Redb=shopdb", $"Clusters__{n}__Testdb=127.0.0.1:{port}",
                $"Clusters__{n}__Federated=127.0.0.1:{port + 1}",
            ])),
            Ct);
        // The lab knows a cluster's replication link by the cluster's name.
        await File.WriteAllLinesAsync(
            PathOf("k8s/overlays/two-clusters-faults/faults.env"),
            ControlPlanes.Names.Select((name, n) => $"Clusters__{n}__ReplicationAddress={name}"), Ct);
        await RunAsync(WithFaults(string.Concat(Steps)));
    }

    public Task ApplyAgainAsync() => clusters.KubectlAsync(Home, $"apply -k {PathOf("k8s/overlays/two-clusters-faults")}");

    public Task RemoveAsync() => RunAsync(WithFaults(Steps[0] + Removal));

    /// <summary>Starts the program as a kubelet would start the Deployment's pod: with its settings, Secrets and ServiceAccount.</summary>
    public async Task<DemoProgram> StartPodAsync(params IEnumerable<string> overrides)
    {
        var objects = JsonNode.Parse(await clusters.KubectlAsync(Home, "get deployments,configmaps,secrets -o json"))!["items"]!.AsArray();
        var pod = Find("Deployment", "demoapp")["spec"]!["template"]!["spec"]!;
        var container = pod["containers"]![0]!;
        var fromConfigMap = Find("ConfigMap", $"{container["envFrom"]![0]!["configMapRef"]!["name"]}")["data"]!.AsObject()
            .Select(setting => (setting.Key, Value: $"{setting.Value}"));
        var variables = container["env"]!.AsArray();
        var fromSecrets = variables.Where(variable => variable!["valueFrom"]?["secretKeyRef"] is not null).Select(variable =>
        {
            var reference = variable!["valueFrom"]!["secretKeyRef"]!;
            return (Key: $"{variable["name"]}", Value: ReadSecret($"{reference["name"]}", $"{reference["key"]}"));
        });

        var remote = ReadSecret("demoapp-remotes", "kubeconfig");
        Assert.DoesNotContain("client-key", remote, StringComparison.Ordinal);
        await File.WriteAllTextAsync(PathOf("mounted.kubeconfig"), remote, Ct);
        await RunAsync($"""
            kubectl config view --context {Home} --minify >pod.kubeconfig
            token=$(kubectl --context {Home} -n redis create token {pod["serviceAccountName"]})
            kubectl --kubeconfig pod.kubeconfig config set-credentials pod --token="$token"
            kubectl --kubeconfig pod.kubeconfig config set-context {Home} --user=pod
            """);
        return await DemoProgram.StartAsync(
            "1",
            [
                .. fromConfigMap.Concat(fromSecrets).Select(one => $"--{one.Key.Replace("__", ":", StringComparison.Ordinal)}={one.Value}"),
                $"--Clusters:0:Kubeconfig={PathOf("pod.kubeconfig")}", $"--Clusters:1:Kubeconfig={PathOf("mounted.kubeconfig")}",
                .. overrides,
            ]);

        JsonNode Find(string kind, string name) => objects.Single(one => $"{one!["kind"]}/{one["metadata"]!["name"]}" == $"{kind}/{name}")!;

        string ReadSecret(string name, string key) =>
            Encoding.UTF8.GetString(Convert.FromBase64String($"{Find("Secret", name)["data"]![key]}"));
    }

    private static string WithFaults(string script) => Overlay().Replace(script, "$0-faults");

    [GeneratedRegex(@"k8s/overlays/[\w-]+")]
    private static partial Regex Overlay();

    /// <summary>The lab does not print its federated ports. With a fixed port they follow from it: each is one higher.</summary>
    private static int FreeLabPort() => Enumerable.Range(Random.Shared.Next(12_000, 13_500), 400).First(
        port => ((int[])[port, port + 1, port + 1000, port + 1001]).All(FreePort.IsFree));

    /// <summary>Lists the objects in both clusters. Of the Events it lists only DemoApp's, because Kubernetes writes its own.</summary>
    private async Task<string[]> ListAsync() =>
    [
        .. (await Task.WhenAll(ControlPlanes.Names.Select(async cluster =>
        {
            var names = await clusters.KubectlAsync(cluster, $"get {Kinds} -o name")
                + await clusters.KubectlAsync(cluster, "get events --field-selector source=demoapp -o name");
            return names.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(name => $"{cluster} {name}");
        }))).SelectMany(names => names),
    ];

    public async Task RunAsync(string script) => (await TryRunAsync(script)).Succeeded();

    public Task<ToolAnswer> TryRunAsync(string script) => Tool.RunAsync(
        "bash", ["-euc", $"cd '{clusters.Folder}'\n{script}"], Until.Timeout * 2,
        new Dictionary<string, string>(clusters.Environment) { ["PASSCODE"] = DemoProgram.Passcode });

    private string PathOf(string name) => Path.Combine(clusters.Folder, name);
}
