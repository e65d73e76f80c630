using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Deployment.Rights;
using DemoApp.EndToEnd.Running;

namespace DemoApp.EndToEnd.Operations;

/// <summary>
/// DemoApp on a rec in a namespace that neither an operator nor Chaos Mesh looks after, so the test writes all statuses.
/// The lab's own DemoApp does not see the operations there either, so it cannot step in as a second replica.
/// </summary>
internal sealed class UnattendedCluster(DemoProgram lab) : IAsyncDisposable
{
    private readonly string space = $"unattended-{Guid.NewGuid():N}";
    private string[] settings = [];

    public DemoProgram Program { get; private set; } = null!;

    public ApiRecorder Api { get; private set; } = null!;

    private string Kubeconfig => Path.Combine(lab.Folder, $"{space}.kubeconfig");

    public static Task<UnattendedCluster> StartAsync(DemoProgram lab, params string[] settings) =>
        StartAsync(lab, DemoProgram.Host, settings);

    public static async Task<UnattendedCluster> StartAsync(DemoProgram lab, DemoProgram.Starter start, params string[] settings)
    {
        var cluster = new UnattendedCluster(lab) { settings = settings };
        await cluster.KubectlAsync("create", "namespace", cluster.space);
        await cluster.CreateAsync(
            """{"apiVersion":"app.redislabs.com/v1","kind":"RedisEnterpriseCluster","metadata":{"name":"rec"},"spec":{"nodes":3}}""");
        await cluster.KubectlAsync("label", "rec", "rec", "demoapp/disposable=true");
        await cluster.SetStatusAsync("rec/rec", """{"state":"Running","specStatus":"Valid"}""");
        foreach (var pod in (string[])["rec-0", "rec-1", "rec-2"])
        {
            await cluster.KubectlAsync("run", pod, "--image=node", "-l", "redis.io/role=node");
        }
        await cluster.KubectlAsync("run", "client", "--image=client", "-l", "app.kubernetes.io/name=demoapp");
        await cluster.KubectlAsync("wait", "pods", "--all", "--for=condition=Ready");
        File.Copy(lab.Kubeconfig, cluster.Kubeconfig);
        cluster.Api = await ApiRecorder.StartAsync(lab, cluster.Kubeconfig, RecordedReplica.Home);
        await cluster.RestartAsync(start);
        return cluster;
    }

    public Task RestartAsync() => RestartAsync(DemoProgram.Host);

    public async Task RestartAsync(DemoProgram.Starter start)
    {
        await (Program?.DisposeAsync() ?? ValueTask.CompletedTask);
        Program = start(
            "1", [.. lab.AsClusters(Kubeconfig).Take(4), $"--Clusters:0:Namespace={space}", "--Clusters:0:Rec=rec", .. settings]);
        await Program.BannerAsync();
        await Until.SeenAsync(
            "a healthy cluster with faults on offer", Program.ClusterAsync,
            cluster => $"{cluster["health"]}" == "Healthy" && cluster["faultKinds"]!.AsArray().Count > 0);
    }

    public async Task<string> KubectlAsync(params string[] arguments) =>
        (await lab.KubectlAsync(["-n", space, .. arguments])).Succeeded().Output;

    public async Task CreateAsync(string manifest)
    {
        var file = Path.Combine(lab.Folder, $"{space}.json");
        await File.WriteAllTextAsync(file, manifest);
        await KubectlAsync("create", "-f", file);
    }

    /// <summary>Writes the record that Chaos Mesh keeps for a selected pod.</summary>
    public Task SetPhaseAsync(string experiment, string pod, string phase) => SetStatusAsync(
        $"networkchaos/{experiment}",
        $$"""{"experiment":{"containerRecords":[{"id":"{{space}}/{{pod}}","selectorKey":".","phase":"{{phase}}"}]} }""");

    public Task<JsonNode> ShowsAsync(string fault, string phase) => Until.SeenAsync(
        $"{fault} {phase}", Program.ClusterAsync,
        cluster => cluster["faults"]!.AsArray().Any(one => $"{one!["name"]} {one["phase"]}" == $"{fault} {phase}"));

    public async ValueTask DisposeAsync()
    {
        await Program.DisposeAsync();
        await Api.DisposeAsync();
        await KubectlAsync("delete", "namespace", space, "--wait=false");
    }

    private Task<string> SetStatusAsync(string name, string status) =>
        KubectlAsync("patch", name, "--subresource=status", "--type=merge", "-p", $$"""{"status":{{status}} }""");
}
