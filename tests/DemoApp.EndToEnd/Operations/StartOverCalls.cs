using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;

namespace DemoApp.EndToEnd.Operations;

/// <summary>What the tests of the lab's reset do and read with kubectl.</summary>
internal static class StartOverCalls
{
    public static readonly string[] Clusters = ["demo-clustera", "demo-clusterb"];

    private const string Kinds = "namespaces,nodes,crds,clusterroles,clusterrolebindings,remoteclusterconfigurations,serviceaccounts,"
        + "secrets,configmaps,services,deployments,statefulsets,pods,rec,redb,reaadb,networkchaos";

    /// <summary>Runs a script in which <c>k</c> is kubectl for the cluster $C.</summary>
    public static Task<ToolAnswer> RunInAsync(this DemoProgram lab, string cluster, string script) =>
        lab.ShellAsync($"C={cluster}; k() {{ kubectl --context $C \"$@\"; }}; {script}");

    /// <summary>Returns what people declare in the objects of both clusters, one line an object.</summary>
    public static async Task<string[]> ListObjectsAsync(this DemoProgram lab)
    {
        var lists = await Task.WhenAll(Clusters.Select(async cluster =>
        {
            var answer = await lab.KubectlAsync("--context", cluster, "get", Kinds, "-l", "!demoapp/record", "-o", "json");
            var items = JsonNode.Parse(answer.Succeeded().Output)!["items"]!.AsArray().OfType<JsonObject>();
            return items.Where(IsLasting).Select(item => $"{cluster}: {Describe(item)}");
        }));
        return [.. lists.SelectMany(lines => lines).Order(StringComparer.Ordinal)];
    }

    /// <summary>Leaves out the operator's notes, and pods that are on their way out.</summary>
    private static bool IsLasting(JsonObject item) =>
        !$"{item["metadata"]!["name"]}".EndsWith("-databases", StringComparison.Ordinal)
        && ($"{item["kind"]}" != "Pod" || item["metadata"]!["deletionTimestamp"] is null);

    private static string Describe(JsonObject item)
    {
        var metadata = item["metadata"]!;
        if ($"{item["kind"]}" == "Pod")
        {
            var labels = metadata["labels"]!.AsObject().Select(label => label.Key).Where(key => key != "redis.io/bdb-2");
            return $"Pod {item["spec"]!["containers"]![0]!["image"]} {item["status"]!["phase"]} {string.Join(',', labels.Order())}";
        }

        (metadata["annotations"] as JsonObject)?.Remove("deployment.kubernetes.io/revision");
        foreach (var field in (string[])["clusterIPs", "clusterRecovery"])
        {
            (item["spec"] as JsonObject)?.Remove(field);
        }
        if (item["spec"]?["clusterIP"] is { } address && $"{address}" != "None")
        {
            item["spec"]!["clusterIP"] = "allocated";
        }

        JsonNode?[] parts =
            [metadata["labels"], metadata["annotations"], metadata["finalizers"], item["spec"], item["data"], item["rules"]];
        return $"{item["kind"]} {metadata["name"]} {string.Join(' ', parts.Select(Sort))}";
    }

    private static string Sort(JsonNode? node) => node switch
    {
        JsonObject { Count: 0 } => "",
        JsonObject map => $"{{{string.Join(',', map.Select(field => $"{field.Key}:{Sort(field.Value)}").Order(StringComparer.Ordinal))}}}",
        JsonArray list => $"[{string.Join(',', list.Select(Sort))}]",
        _ => $"{node}",
    };
}
