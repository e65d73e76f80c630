using System.Diagnostics;
using System.Text.Json;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Deployment.RealClusters;

/// <summary>
/// Two real Kubernetes control planes on loopback: a kube-apiserver and a kube-controller-manager each, and one etcd for both. They have
/// no kubelet and no scheduler. Their logs are in test-output/logs.
/// </summary>
internal sealed class ControlPlanes : IDisposable
{
    public static readonly string[] Names = ["demo-clustera", "demo-clusterb"];

    private static readonly JsonSerializerOptions KebabCase = new() { PropertyNamingPolicy = JsonNamingPolicy.KebabCaseLower };
    private readonly List<(string Name, Process Process, Lines Output, StreamWriter Log)> servers = [];

    public string Folder { get; } = Directory.CreateTempSubdirectory("demoapp-kubernetes-").FullName;

    /// <summary>Has an administrator's context for each of <see cref="Names"/>.</summary>
    public string Kubeconfig => PathOf("kubeconfig");

    public IReadOnlyDictionary<string, string> Environment =>
        new Dictionary<string, string> { ["KUBECONFIG"] = Kubeconfig, ["HOME"] = Folder };

    /// <param name="count">With 1, only the first of <see cref="Names"/> starts.</param>
    public async Task StartAsync(int count = 2)
    {
        TestAuthority.Write(Folder);
        var ports = Enumerable.Range(0, 2 + count).Select(_ => FreePort.Next()).ToArray();
        var (etcd, peer) = ($"http://127.0.0.1:{ports[0]}", $"http://127.0.0.1:{ports[1]}");
        Start(
            "etcd", "etcd", $"--data-dir={PathOf("etcd")}", "--unsafe-no-fsync", $"--listen-client-urls={etcd}",
            $"--advertise-client-urls={etcd}", $"--listen-peer-urls={peer}", $"--initial-advertise-peer-urls={peer}",
            $"--initial-cluster=default={peer}");
        WriteKubeconfig(Kubeconfig, Names[0], ports[2..]);
        await Task.WhenAll(Names.Take(count).Select((name, n) => StartClusterAsync(name, n, etcd, ports[2..])));
    }

    /// <summary>Runs kubectl as the administrator, in namespace redis. It must succeed.</summary>
    public async Task<string> KubectlAsync(string cluster, string arguments) =>
        (await TryKubectlAsync(cluster, arguments)).Succeeded().Output;

    public void Dispose()
    {
        // The store is thrown away, so the servers are killed instead of shut down.
        foreach (var (_, _, output, log) in servers)
        {
            output.Dispose();
            log.Dispose();
        }
        Directory.Delete(Folder, recursive: true);
    }

    private async Task StartClusterAsync(string name, int index, string etcd, int[] ports)
    {
        var (signingKey, kubeconfig) = (PathOf($"{name}.key"), PathOf($"{name}.kubeconfig"));
        TestAuthority.WriteSigningKey(signingKey);
        WriteKubeconfig(kubeconfig, name, ports);
        Start(
            $"{name}-apiserver", "kube-apiserver", $"--etcd-servers={etcd}", $"--etcd-prefix=/{name}",
            "--bind-address=127.0.0.1", $"--secure-port={ports[index]}", "--advertise-address=127.0.0.1", "--endpoint-reconciler-type=none",
            $"--service-cluster-ip-range=10.{96 + index}.0.0/16", "--authorization-mode=Node,RBAC",
            // This feature needs progress notifications, which conda-forge's etcd lacks. It would fill the log with timeouts.
            "--feature-gates=SizeBasedListCostEstimate=false",
            $"--tls-cert-file={PathOf("server.crt")}", $"--tls-private-key-file={PathOf("server.key")}",
            $"--client-ca-file={PathOf("ca.crt")}",
            // For exec, the API server calls the lab's kubelet with the administrator's certificate.
            $"--kubelet-client-certificate={PathOf("admin.crt")}", $"--kubelet-client-key={PathOf("admin.key")}",
            "--kubelet-preferred-address-types=InternalIP,ExternalIP", "--service-account-issuer=https://kubernetes.default.svc",
            $"--service-account-key-file={signingKey}", $"--service-account-signing-key-file={signingKey}");
        await WaitForAsync(name, "/readyz");
        Start(
            $"{name}-controller-manager", "kube-controller-manager", $"--kubeconfig={kubeconfig}", "--secure-port=0",
            $"--root-ca-file={PathOf("ca.crt")}", $"--service-account-private-key-file={signingKey}",
            // It exits if it misses a renewal, which the defaults make likely on a busy machine.
            "--leader-elect-lease-duration=60s", "--leader-elect-renew-deadline=50s", "--kube-api-qps=200", "--kube-api-burst=400");
        await WaitForAsync(name, "/api/v1/namespaces/default/serviceaccounts/default");
    }

    private Task<ToolAnswer> WaitForAsync(string cluster, string path) => Until.SeenAsync(
        $"{path} in {cluster}",
        () =>
        {
            lock (servers)
            {
                servers.ForEach(server => Assert.False(server.Process.HasExited, $"{server.Name} has exited: {server.Output.Text}"));
            }
            return TryKubectlAsync(cluster, $"get --raw {path}");
        },
        answer => answer.ExitCode == 0, Until.Timeout * 2);

    private Task<ToolAnswer> TryKubectlAsync(string cluster, string arguments) =>
        Tool.RunAsync("kubectl", ["--context", cluster, "-n", "redis", .. arguments.Split(' ')], environment: Environment);

    private void Start(string name, string program, params string[] arguments)
    {
        var process = Tool.Start(CondaTools.Find(program), arguments);
        var log = new StreamWriter(Repository.Output("logs", $"{name}.log")) { AutoFlush = true };
        lock (servers)
        {
            servers.Add((name, process, new(process, log), log));
        }
    }

    private void WriteKubeconfig(string file, string current, int[] ports)
    {
        var clusters = Names.Zip(ports, (name, port) => new
        {
            name,
            cluster = new { Server = $"https://127.0.0.1:{port}", CertificateAuthority = PathOf("ca.crt") },
        });
        var user = new { ClientCertificate = PathOf("admin.crt"), ClientKey = PathOf("admin.key") };
        var contexts = Names.Select(name => new { name, context = new { cluster = name, user = "admin" } });
        var config = new { CurrentContext = current, clusters, contexts, users = new[] { new { name = "admin", user } } };
        File.WriteAllText(file, JsonSerializer.Serialize(config, KebabCase));
    }

    private string PathOf(string name) => Path.Combine(Folder, name);
}
