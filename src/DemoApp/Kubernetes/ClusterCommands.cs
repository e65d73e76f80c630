using System.Net;
using System.Text.Json;
using DemoApp.Kubernetes.Chaos;
using DemoApp.Kubernetes.Federation;
using k8s;
using k8s.Models;

namespace DemoApp.Kubernetes;

/// <summary>
/// What an operation may do to one cluster. Each answers once the API server has accepted it, and throws
/// <see cref="ApiAnswerException"/> with the reason when it did not; what comes of it the watches see. Those that answer false found
/// nothing to do.
/// </summary>
internal sealed class ClusterCommands(ApiCalls calls)
{
    private readonly ClusterConfig config = calls.Config;

    private k8s.Kubernetes Client => calls.Client;

    public FederationCommands Federation { get; } = new(calls);

    public ChaosCommands Chaos { get; } = new(calls);

    public DrillCommands Drill { get; } = new(calls);

    /// <summary>Asks for a recovery: <c>spec.clusterRecovery: true</c> by JSON merge patch.</summary>
    public Task RecoverAsync(CancellationToken ct) => PatchRecAsync(new { spec = new { clusterRecovery = true } }, ct);

    /// <summary>Sets <c>spec.nodes</c>; null removes the field.</summary>
    public Task ScaleAsync(int? nodes, CancellationToken ct) => PatchRecAsync(new { spec = new { nodes } }, ct);

    /// <summary>Returns the generation of the rec as the API server has it now, or null if there is no rec.</summary>
    public Task<long?> ReadRecGenerationAsync(CancellationToken ct) => calls.AskAsync(
        "to read the rec",
        async limit =>
        {
            long? generation = null;
            await ApiCalls.FoundAsync(
                async () => generation = JsonFields.Find(await GetRecAsync(limit), "metadata", "generation")?.GetInt64());
            return generation;
        },
        ct);

    /// <summary>Names the service its page is to go through. Makes the ConfigMap where there is none yet.</summary>
    public Task<bool> SetRouteAsync(string service, CancellationToken ct) => calls.AskAsync(
        $"the route {service}",
        async limit =>
        {
            var data = new Dictionary<string, string> { [ClusterConfig.RouteKey] = service };
            if (!await ApiCalls.FoundAsync(
                () => Client.CoreV1.PatchNamespacedConfigMapAsync(
                    ApiCalls.Merge(new { data }), ClusterConfig.RouteMap, config.Namespace, cancellationToken: limit)))
            {
                var labels = new Dictionary<string, string> { [ClusterConfig.StoredLabel] = ClusterConfig.StoredLabelValue };
                var map = new V1ConfigMap { Metadata = new() { Name = ClusterConfig.RouteMap, Labels = labels }, Data = data };
                await Client.CoreV1.CreateNamespacedConfigMapAsync(map, config.Namespace, cancellationToken: limit);
            }
            return true;
        },
        ct);

    /// <summary>Deletes pods, by name and uid: one that is gone already, also when another has its name, is none to delete.</summary>
    public Task<bool> DeletePodsAsync(IReadOnlyDictionary<string, string> pods, CancellationToken ct) => calls.ChangeAsync(
        $"the deletion of {string.Join(" and ", pods.Keys)}",
        async limit => (await Task.WhenAll(pods.Select(pod => DeletePodAsync(pod.Key, pod.Value, limit)))).Contains(true),
        ct);

    /// <summary>Writes an Event on the rec, where <c>kubectl describe rec</c> shows it.</summary>
    public Task TellAsync(string reason, string message, CancellationToken ct) => calls.AskAsync(
        "an Event",
        async limit =>
        {
            var rec = await GetRecAsync(limit);
            var now = calls.Time.GetUtcNow().UtcDateTime;
            await Client.CoreV1.CreateNamespacedEventAsync(
                new Corev1Event
                {
                    Metadata = new() { GenerateName = "demoapp-" },
                    InvolvedObject = new()
                    {
                        ApiVersion = "app.redislabs.com/v1",
                        Kind = "RedisEnterpriseCluster",
                        Name = config.Rec,
                        NamespaceProperty = config.Namespace,
                        Uid = JsonFields.Text(rec, "metadata", "uid"),
                    },
                    Reason = reason,
                    Message = message,
                    Type = "Normal",
                    Source = new() { Component = "demoapp" },
                    FirstTimestamp = now,
                    LastTimestamp = now,
                    Count = 1,
                },
                config.Namespace, cancellationToken: limit);
            return true;
        },
        ct);

    /// <summary>Runs <c>rladmin</c> in a pod and tells each line of its output as it comes.</summary>
    /// <exception cref="ApiAnswerException">
    /// It could not be run, or ended with another exit code than 0: then with its last line.
    /// </exception>
    public Task RladminAsync(string pod, IEnumerable<string> arguments, Action<string> tell, CancellationToken ct) =>
        PodExec.RunAsync(Client, config, pod, ["rladmin", .. arguments], tell, ct);

    private async Task<JsonElement> GetRecAsync(CancellationToken ct) =>
        (JsonElement)await Client.CustomObjects.GetNamespacedCustomObjectAsync(
            "app.redislabs.com", "v1", config.Namespace, "redisenterpriseclusters", config.Rec, ct);

    private Task PatchRecAsync(object patch, CancellationToken ct) => calls.AskAsync(
        "the patch",
        async limit => await Client.CustomObjects.PatchNamespacedCustomObjectAsync(
            ApiCalls.Merge(patch), "app.redislabs.com", "v1", config.Namespace, "redisenterpriseclusters", config.Rec,
            cancellationToken: limit) is not null,
        ct);

    private Task<bool> DeletePodAsync(string pod, string uid, CancellationToken ct)
    {
        var options = uid.Length == 0 ? null : new V1DeleteOptions { Preconditions = new() { Uid = uid } };
        return ApiCalls.UnlessAsync(
            () =>
                Client.CoreV1.DeleteNamespacedPodAsync(pod, config.Namespace, options, cancellationToken: ct), HttpStatusCode.NotFound,
                    HttpStatusCode.Conflict);
    }
}
