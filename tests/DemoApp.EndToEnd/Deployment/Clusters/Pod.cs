using DemoApp.EndToEnd.Running;

namespace DemoApp.EndToEnd.Deployment.Clusters;

/// <summary>
/// What the kubelet gives a pod of a lab's first cluster: token and authority of its account as files, the API server's address as variables.
/// A program within sees them where pods have them, by mounts that nobody else sees.
/// </summary>
internal sealed class Pod : IDisposable
{
    private const string Mount = """
        mount -t tmpfs none /run && mkdir -p /run/secrets/kubernetes.io/serviceaccount &&
        mount --bind "$0" /run/secrets/kubernetes.io/serviceaccount && exec "$@"
        """;

    private readonly string folder = Directory.CreateTempSubdirectory("demoapp-pod-").FullName;
    private readonly DemoProgram lab;
    private readonly string account;
    private Uri server = null!;

    private Pod(DemoProgram lab, string account) => (this.lab, this.account) = (lab, account);

    public static async Task<Pod> CreateAsync(DemoProgram lab, string account)
    {
        var pod = new Pod(lab, account) { server = new(await lab.ClusterFieldAsync("clusters[0].cluster.server")) };
        await pod.ExchangeAuthorityAsync(await lab.ClusterFieldAsync("clusters[0].cluster.certificate-authority-data"));
        await pod.ExchangeTokenAsync();
        await File.WriteAllTextAsync(Path.Combine(pod.folder, "namespace"), "redis");
        return pod;
    }

    /// <summary>The program in this pod, with one cluster: the pod's own.</summary>
    public async Task<DemoProgram> StartAsync(params string[] settings)
    {
        string[] privileges = Environment.IsPrivilegedProcess ? ["--mount"] : ["--mount", "--map-root-user"];
        var program = DemoProgram.LaunchWithin(
            [
                "unshare", .. privileges, "sh", "-c", Mount, folder,
                "env", "--unset=KUBECONFIG", $"KUBERNETES_SERVICE_HOST={server.Host}", $"KUBERNETES_SERVICE_PORT={server.Port}",
            ],
            ["--Clusters:0:Name=demo-clustera", $"--Clusters:0:Testdb=127.0.0.1:{lab.TestdbPorts[0]}", .. settings]);
        await program.BannerAsync();
        return program;
    }

    /// <param name="token">Null: a new one of the account, as the kubelet brings before the old one ends.</param>
    public async Task ExchangeTokenAsync(string? token = null) =>
        await File.WriteAllTextAsync(Path.Combine(folder, "token"), token ?? (await lab.KubectlAsync("-n", "redis", "create", "token", account)).Succeeded().Output.Trim());

    public Task ExchangeAuthorityAsync(string base64) => File.WriteAllBytesAsync(Path.Combine(folder, "ca.crt"), Convert.FromBase64String(base64));

    public void Dispose() => Directory.Delete(folder, recursive: true);
}
