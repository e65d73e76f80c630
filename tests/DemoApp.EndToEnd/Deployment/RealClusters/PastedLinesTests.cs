using System.Net.Http.Headers;
using System.Text;
using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Deployment.Own;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Deployment.RealClusters;

/// <summary>Runs the kubectl lines of each kind's plan on real control planes, outside the checkout, and then the operations.</summary>
[StartsEarly]
[FullTier("It runs the manual's commands on two more real control planes.")]
public sealed class PastedLinesTests
{
    /// <summary>Each request begins in the state that the one before it leaves, and the first cluster ends in the given phase.</summary>
    private static readonly (string Request, string Phase)[] Sequence =
    [
        ("""{"kind":"route","cluster":"demo-clustera","service":"testdb"}""", "Healthy"),
        ("""{"kind":"route","cluster":"demo-clustera","service":"group"}""", "Healthy"),
        ("""{"kind":"federate","clusters":["demo-clusterb"]}""", "Healthy"),
        ("""{"kind":"unfederate","clusters":["demo-clusterb"]}""", "Healthy"),
        ("""{"kind":"fault","clusters":["demo-clustera"],"fault":"slow"}""", "Faulted"),
        ("""{"kind":"endFault","clusters":["demo-clustera"]}""", "Healthy"),
        ("""{"kind":"killPods","cluster":"demo-clustera","pods":1}""", "Healthy"),
        ("""{"kind":"break","clusters":["demo-clustera"]}""", "AwaitingRepair"),
        (Requests.Repair, "Healthy"),
        ("""{"kind":"scale","cluster":"demo-clustera","nodes":5,"confirm":"demo-clustera"}""", "Healthy"),
        ("""{"kind":"fault","clusters":["demo-clustera"],"fault":"linkCut"}""", "Faulted"),
        (Requests.Federate, "Faulted"),
        (Requests.Reset, "Healthy"),
    ];

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Lines_OnClustersThatDemoAppHasNeverChanged_DoWhatTheOperationsDo()
    {
        using var clusters = new ControlPlanes();
        await clusters.StartAsync();
        await using var lab = await DemoProgram.StartAsync("0.05", $"--Lab:Kubeconfig={clusters.Kubeconfig}");
        await using var demo = await OwnSetup
            .Start([.. OwnSetup.Contexts(clusters.Kubeconfig), .. OwnSetup.Peers, "--Clusters:1:Federated=127.0.0.1:1"]).WhenHealthyAsync();

        List<string> results = [];
        var pods = await RestoreAsync(clusters, demo);
        foreach (var (request, _) in Sequence)
        {
            await demo.DoAsync(request);
            results.Add(await DescribeAsync(clusters, pods));
        }

        pods = await RestoreAsync(clusters, demo);
        foreach (var ((request, phase), expected) in Sequence.Zip(results))
        {
            var plan = await Until.SeenAsync($"a plan for {request}", () => PlanAsync(demo, request), plan => (bool)plan["allowed"]!);
            var lines = string.Join('\n', plan["kubectl"]!.AsArray());
            (await Tool.RunAsync("sh", ["-ec", $"cd \"$HOME\"\n{lines}"], environment: clusters.Environment)).Succeeded();

            await Until.SeenAsync($"after {lines}:\n{expected}\n", () => DescribeAsync(clusters, pods), state => state == expected);
            await Until.SeenAsync($"{phase} after {lines}", demo.ClusterAsync, cluster => $"{cluster["diagnosis"]!["phase"]}" == phase);
        }
    }

    /// <returns>The uids of the first cluster's pods.</returns>
    private static async Task<string[]> RestoreAsync(ControlPlanes clusters, DemoProgram demo)
    {
        await clusters.KubectlAsync(ControlPlanes.Names[0], """patch rec demo-clustera --type=merge -p {"spec":{"nodes":3}}""");
        foreach (var cluster in ControlPlanes.Names)
        {
            await clusters.KubectlAsync(cluster, "delete configmap demoapp-route");
        }

        await Until.SeenAsync("three nodes", demo.ClusterAsync, cluster =>
            $"{cluster["health"]} {cluster["diagnosis"]!["nodes"]!["total"]} {cluster["rec"]!["state"]}" == "Healthy 3 Running");
        return (await clusters.KubectlAsync(ControlPlanes.Names[0], "get pods -o jsonpath={.items[*].metadata.uid}")).Split(' ');
    }

    private static async Task<JsonNode> PlanAsync(DemoProgram demo, string body)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, $"{OperationCalls.Address}?validateOnly=true")
        {
            Content = new StringContent(body, Encoding.UTF8, "application/json"),
            Headers = { Authorization = new AuthenticationHeaderValue("Bearer", DemoProgram.Passcode) },
        };
        using var response = await demo.Http.SendAsync(request, Ct);
        return JsonNode.Parse(await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync(Ct))!;
    }

    /// <summary>Leaves out what differs between any two runs, and the annotations that name a writer.</summary>
    private static async Task<string> DescribeAsync(ControlPlanes clusters, string[] podsAtStart)
    {
        List<string> lines = [];
        foreach (var cluster in ControlPlanes.Names)
        {
            var list = JsonNode.Parse(await clusters.KubectlAsync(cluster, "get configmaps,services,networkchaos,rec,pods -o json"))!;
            foreach (var item in list["items"]!.AsArray())
            {
                var (metadata, spec) = (item!["metadata"]!, item["spec"]);
                var state = $"{item["kind"]}" switch
                {
                    "ConfigMap" when $"{metadata["name"]}" == "demoapp-route" => Json(metadata["labels"], item["data"]),
                    "Service" => Json(metadata["labels"], spec!["ports"], spec["selector"]),
                    "NetworkChaos" => Json(metadata["labels"], spec),
                    "RedisEnterpriseCluster" => Json(spec!["nodes"], item["status"]!["state"]),
                    "Pod" when $"{metadata["labels"]!["redis.io/cluster"]}" == ControlPlanes.Names[0] =>
                        $"new: {!podsAtStart.Contains($"{metadata["uid"]}")}",
                    _ => null,
                };
                lines.AddRange(state is null ? [] : [$"{cluster} {item["kind"]} {metadata["name"]} {state}"]);
            }
        }

        return string.Join('\n', lines);

        static string Json(params JsonNode?[] parts) => string.Join(' ', parts.Select(part => part?.ToJsonString()));
    }
}
