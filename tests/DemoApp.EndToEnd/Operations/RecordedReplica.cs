using DemoApp.EndToEnd.Deployment.Rights;
using DemoApp.EndToEnd.Running;

namespace DemoApp.EndToEnd.Operations;

/// <summary>DemoApp with the rights of its manifests, behind proxies that record its writes and can refuse them.</summary>
internal sealed class RecordedReplica(
    DemoProgram lab, LimitedAccess access, Dictionary<string, ApiRecorder> recorders, DemoProgram.Starter start) : IAsyncDisposable
{
    public const string Home = "demo-clustera";
    public const string Remote = "demo-clusterb";

    public DemoProgram Program { get; private set; } = null!;

    public DemoProgram Lab => lab;

    public IReadOnlyDictionary<string, ApiRecorder> Recorders => recorders;

    public static Task<RecordedReplica> StartAsync(DemoProgram lab, params string[] settings) =>
        StartAsync(lab, DemoProgram.Host, settings);

    public static async Task<RecordedReplica> StartAsync(DemoProgram lab, DemoProgram.Starter start, params string[] settings)
    {
        var access = await LimitedAccess.CreateAsync(lab);
        await access.GrantAsync([.. LimitedAccess.Rules, "- {apiGroups: [chaos-mesh.org], resources: [networkchaos], verbs: [create]}\n"]);
        var replica = new RecordedReplica(lab, access, new()
        {
            [Home] = await ApiRecorder.StartAsync(lab, access.Kubeconfig, Home),
            [Remote] = await ApiRecorder.StartAsync(lab, access.Kubeconfig, Remote),
        }, start);
        await replica.RestartAsync(settings);
        return replica;
    }

    public async Task RestartAsync(params string[] settings)
    {
        await (Program?.DisposeAsync() ?? ValueTask.CompletedTask);
        string[] addresses = [$"--Clusters:0:ReplicationAddress={Home}", $"--Clusters:1:ReplicationAddress={Remote}"];
        Program = await start("1", [.. lab.AsClusters(access.Kubeconfig), .. addresses, .. settings]).WhenHealthyAsync();
        await Until.SeenAsync("faults on offer", Program.ClusterAsync, cluster => cluster["faultKinds"]!.AsArray().Count == 3);
    }

    public async ValueTask DisposeAsync()
    {
        await Program.DisposeAsync();
        foreach (var recorder in recorders.Values)
        {
            await recorder.DisposeAsync();
        }
        await access.DisposeAsync();
    }
}
