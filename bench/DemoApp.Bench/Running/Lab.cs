using System.Net.Http.Json;
using System.Text.Json.Nodes;
using k8s;
using k8s.Models;

namespace DemoApp.Bench.Running;

/// <summary>DemoApp with its lab, on free ports and with a new data folder. A restart keeps both.</summary>
internal sealed class Lab(int clusters = 2, double pace = 1, string? program = null) : IAsyncDisposable
{
    public const string Passcode = "bench-passcode";

    private readonly int kubernetesPort = Ports.Free([.. Enumerable.Range(0, clusters)]);
    private readonly int testdbPort = Ports.Free([.. Enumerable.Range(0, clusters).SelectMany(n => (int[])[1000 * n, (1000 * n) + 1])]);

    public ServerProcess Server { get; } = new("lab");

    /// <summary>Further arguments for the program.</summary>
    public string[] Settings { get; init; } = [];

    public string Kubeconfig => Path.Combine(Server.Folder, "lab", "kubeconfig");

    public static string Cluster(int n) => $"demo-cluster{(char)('a' + n)}";

    public static string Page(int cluster) => $"/sites/{Cluster(cluster)}";

    public static Task SetRouteAsync(Kubernetes api, string service, CancellationToken ct) => api.CoreV1.PatchNamespacedConfigMapAsync(
        new V1Patch(new { data = new { service } }, V1Patch.PatchType.MergePatch), "demoapp-route", "redis", cancellationToken: ct);

    public int TestdbPort(int cluster) => testdbPort + (1000 * cluster);

    public Kubernetes Api(int cluster) => new(KubernetesClientConfiguration.BuildConfigFromConfigFile(Kubeconfig, Cluster(cluster)));

    public void Launch() => Server.Start(
    [
        program ?? Repository.DemoApp, Servers.Urls(Server), $"--Lab:DataDirectory={Path.GetDirectoryName(Kubeconfig)}",
        $"--Lab:Clusters={clusters}", $"--Lab:Pace={pace}", $"--Lab:KubernetesPort={kubernetesPort}", $"--Lab:TestdbPort={testdbPort}",
        $"--Presenter:Passcode={Passcode}", .. Settings,
    ]);

    /// <summary>Launches the program and waits until every cluster runs and serves its page.</summary>
    public async Task StartAsync(CancellationToken ct)
    {
        Launch();
        for (var n = 0; n < clusters; n++)
        {
            await Server.WaitForPageAsync(Page(n), ct);
            await Server.WaitUntilAsync("the kubeconfig", () => Task.FromResult(File.Exists(Kubeconfig)), ct);
            await WaitForStateAsync(n, "Running", ct);
        }
    }

    public HttpClient CreatePresenter() =>
        new() { BaseAddress = Server.Address, DefaultRequestHeaders = { Authorization = new("Bearer", Passcode) } };

    /// <summary>Starts an operation, and throws unless it succeeds.</summary>
    public async Task RunOperationAsync(object request, CancellationToken ct)
    {
        using var http = CreatePresenter();
        using var response = await http.PostAsJsonAsync("/api/v1/operations", request, ct);
        var operation = await response.Content.ReadFromJsonAsync<JsonNode>(ct);
        if (response.IsSuccessStatusCode)
        {
            await Server.WaitUntilAsync($"the end of {request}", async () =>
            {
                await Runs.WaitAsync(0.1, ct);
                operation = await http.GetFromJsonAsync<JsonNode>(response.Headers.Location, ct);
                return operation!["finishedAt"] is not null;
            }, ct);
        }
        if (!"succeeded".Equals($"{operation!["status"]}", StringComparison.OrdinalIgnoreCase))
        {
            throw new InvalidOperationException($"{request} did not succeed: {operation}");
        }
    }

    public Task WaitForStateAsync(int cluster, string state, CancellationToken ct) =>
        KubectlAsync(cluster, ["wait", "rec", Cluster(cluster), $"--for=jsonpath={{.status.state}}={state}", "--timeout=120s"], ct);

    /// <summary>Starts a cluster recovery, as the console's break does. testdb stays down until it is recovered with rladmin.</summary>
    public Task BreakAsync(int cluster, CancellationToken ct) =>
        KubectlAsync(cluster, ["patch", "rec", Cluster(cluster), "--type=merge", """--patch={"spec":{"clusterRecovery":true}}"""], ct);

    public Task KillPodsAsync(int cluster, int count, CancellationToken ct) => KubectlAsync(
        cluster,
        ["delete", "pod", "--force", "--grace-period=0", .. Enumerable.Range(0, count).Select(n => $"{Cluster(cluster)}-{n}")], ct);

    public Task<string> KubectlAsync(int cluster, string[] arguments, CancellationToken ct) => Command.RunAsync(
    [
        "kubectl", $"--kubeconfig={Kubeconfig}", $"--cache-dir={Server.Folder}", $"--context={Cluster(cluster)}", "--namespace=redis",
        .. arguments,
    ], ct);

    public ValueTask DisposeAsync() => Server.DisposeAsync();
}
