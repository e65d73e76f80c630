using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Deployment.Clusters;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Deployment.Rights;

/// <summary>A cluster of which something may not be seen says so, in the words of the API server's rules; the rest is shown, and the shop goes on.</summary>
[Collection(Labs.Clusters)]
public sealed class SightTests(SharedLab shared) : SharedLabTests(shared)
{
    private const string Recs = "[get, list, watch]";
    private const string Rest = "resources: [pods, endpoints, configmaps]";

    /// <summary>What is changed in the Role, and what is missing then.</summary>
    private static readonly (string From, string To, string[] Missing)[] Table =
    [
        (Recs, "[get, watch]", ["list redisenterpriseclusters"]),
        (Recs, "[get, list]", ["watch redisenterpriseclusters"]),
        (Rest, "resources: [endpoints, configmaps]", ["list pods"]),
        // Endpoints tell the same as EndpointSlices.
        (Rest, "resources: [pods, configmaps]", []),
        ("resources: [endpointslices]", "resources: [nothing]", []),
        (Rest, "resources: [pods, endpoints]", ["list configmaps"]),
        ("verbs: [list, watch]", "verbs: [list]", ["watch configmaps", "watch endpointslices", "watch pods"]),
        ("verbs: [list, watch]", "verbs: [watch]", ["list configmaps", "list endpointslices", "list pods"]),
    ];

    /// <summary>One program watches the first cluster once for each row, each time with another account.</summary>
    [Fact]
    public async Task Cluster_OfWhichSomethingMayNotBeSeen_SaysWhichRightIsMissing_AndShowsTheRest()
    {
        var rows = Table.Select((row, n) => (Name: $"sight-{n}", row.From, row.To, row.Missing)).ToArray();
        await ApplyAsync(rows.Select(row => LimitedAccess.Manifest(row.Name, Changed(row.From, row.To))));
        using var own = await OwnKubeconfig.CreateAsync(Lab, "{tokenFile: token}");
        var settings = new List<string>();
        foreach (var (n, row) in rows.Index())
        {
            own.Write($"{row.Name}.token", (await Lab.KubectlAsync("-n", "redis", "create", "token", row.Name)).Succeeded().Output);
            own.Write(row.Name, own.Read("config").Replace("tokenFile: token", $"tokenFile: {row.Name}.token", StringComparison.Ordinal));
            settings.AddRange(
            [
                $"--Clusters:{n}:Name={row.Name}", $"--Clusters:{n}:Context=demo-clustera", $"--Clusters:{n}:Rec=demo-clustera",
                $"--Clusters:{n}:Kubeconfig={Path.Combine(Path.GetDirectoryName(own.File)!, row.Name)}",
                $"--Clusters:{n}:Testdb=127.0.0.1:{Lab.TestdbPorts[0]}",
            ]);
        }
        await using var program = DemoProgram.Host("1", [.. settings]);
        await program.BannerAsync();

        foreach (var (name, _, _, missing) in rows)
        {
            var sentences = missing.Select(right => $"not allowed: {right} in namespace redis of {name} (verb missing: {right.Split(' ')[0]})")
                .Order(StringComparer.Ordinal).ToArray();
            await SeenAsync(program, name, cluster => Missing(cluster).SequenceEqual(sentences)
                && cluster["connected"]!.GetValue<bool>() && cluster["error"] is null
                && cluster["rec"] is null == missing.Contains("list redisenterpriseclusters")
                && cluster["pods"]!.AsArray().Count == 0 == missing.Contains("list pods")
                && cluster["database"]!["endpoints"]!.AsArray().Count == 0 == missing.Contains("list endpointslices"));
            await program.StatusBecomesAsync($"/sites/{name}", 200);
        }

        await ApplyAsync(rows.Select(row => LimitedAccess.Manifest(row.Name, LimitedAccess.Rules)));
        foreach (var row in rows)
        {
            await SeenAsync(program, row.Name, cluster => Missing(cluster).Length == 0 && cluster["rec"] is not null);
        }
    }

    private static List<string> Changed(string from, string to)
    {
        var rules = LimitedAccess.Rules.Select(rule => rule.Replace(from, to, StringComparison.Ordinal)).ToList();
        Assert.NotEqual(LimitedAccess.Rules, rules);
        return rules;
    }

    private async Task ApplyAsync(IEnumerable<string> manifests)
    {
        var file = Path.Combine(Lab.Folder, "sight.yaml");
        await File.WriteAllTextAsync(file, string.Concat(manifests), TestContext.Current.CancellationToken);
        (await Lab.KubectlAsync("-n", "redis", "apply", "-f", file)).Succeeded();
    }

    private static Task<JsonNode> SeenAsync(DemoProgram program, string name, Func<JsonNode, bool> holds) => Until.SeenAsync(
        $"{name} as it may be seen", async () => JsonNode.Parse(await program.Http.GetStringAsync($"/api/v1/clusters/{name}"))!, holds);

    private static string[] Missing(JsonNode cluster) =>
        [.. cluster["notAllowed"]!.AsArray().Select(sentence => sentence!.GetValue<string>()).Order(StringComparer.Ordinal)];
}
