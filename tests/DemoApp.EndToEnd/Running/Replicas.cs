using System.Text.Json.Nodes;
using Xunit;

namespace DemoApp.EndToEnd.Running;

/// <summary>Further programs that show the clusters of a lab another program runs: what replicas on a real cluster are.</summary>
internal static class Replicas
{
    /// <param name="kubeconfig">Null: the lab's own, which may do everything.</param>
    public static Task<DemoProgram> ReplicaAsync(this DemoProgram lab, string? kubeconfig = null, params string[] settings) =>
        DemoProgram.StartAsync("1", [.. lab.AsClusters(kubeconfig), .. settings]);

    /// <summary>Starts a replica as a process of its own, which a test can kill.</summary>
    public static Task<DemoProgram> LaunchReplicaAsync(this DemoProgram lab) =>
        DemoProgram.Launch("1", [.. lab.AsClusters()]).WhenHealthyAsync();

    /// <summary>The settings of a program for which the lab's clusters are real ones.</summary>
    public static IEnumerable<string> AsClusters(this DemoProgram lab, string? kubeconfig = null)
    {
        string[] names = ["demo-clustera", "demo-clusterb"];
        return names.SelectMany((name, n) => (string[])
        [
            $"--Clusters:{n}:Name={name}", $"--Clusters:{n}:Context={name}", $"--Clusters:{n}:Kubeconfig={kubeconfig ?? lab.Kubeconfig}",
            $"--Clusters:{n}:Testdb=127.0.0.1:{lab.TestdbPorts[n]}",
        ]);
    }

    /// <summary>Without a chance to say goodbye.</summary>
    public static async Task KillAsync(this DemoProgram program)
    {
        program.Process.Kill();
        await program.Process.WaitForExitAsync(TestContext.Current.CancellationToken);
    }

    public static async Task<JsonArray> OperationsAsync(this DemoProgram program) =>
        JsonNode.Parse(await program.Http.GetStringAsync(OperationCalls.Address, TestContext.Current.CancellationToken))!.AsArray();

    public static async Task<string[]> OperationIdsAsync(this DemoProgram program) =>
        [.. (await program.OperationsAsync()).Select(one => one!.Id())];

    /// <summary>An operation as this program shows it, once it is as it should be.</summary>
    public static async Task<JsonNode> OperationAsync(this DemoProgram program, string id, string what, Func<JsonNode, bool> holds)
    {
        var seen = await Until.SeenAsync($"an operation {what}", async () =>
        {
            using var answer = await program.Http.GetAsync($"{OperationCalls.Address}/{id}", TestContext.Current.CancellationToken);
            return answer.IsSuccessStatusCode ? JsonNode.Parse(await answer.Content.ReadAsStringAsync()) : null;
        }, one => one is not null && holds(one));
        return seen!;
    }

    public static Task<JsonNode> EndedAsync(this DemoProgram program, string id) =>
        program.OperationAsync(id, "to end", one => one.Status() != "running");

    /// <summary>Fails as soon as the operation has ended with another status.</summary>
    public static async Task<JsonNode> EndedAsync(this DemoProgram program, string id, string status)
    {
        var ended = await program.OperationAsync(id, "to end", view => view.Status() is "succeeded" or "failed" or "cancelled");
        Assert.True(ended.Status() == status, $"Expected {status}: {ended}");
        return ended;
    }

    /// <summary>Waits until the first cluster has an operation's last Event, and returns the reasons of all its Events.</summary>
    public static Task<string[]> EventReasonsAsync(this DemoProgram lab, string id) => Until.SeenAsync(
        $"the Events of operation {id}",
        async () => (await lab.KubectlAsync("-n", "redis", "get", "events", "-o", """jsonpath={range .items[*]}{.reason} {.message}{"\n"}{end}"""))
            .Output.Split('\n').Where(line => line.Contains($"(operation {id})", StringComparison.Ordinal))
            .Select(line => line.Split(' ')[0]).Order(StringComparer.Ordinal).ToArray(),
        reasons => reasons.Contains("OperationStarted") && reasons.Any(reason => reason != "OperationStarted"));

    public static string Status(this JsonNode operation) => operation["status"]!.GetValue<string>();

    public static bool AwaitsRepair(this JsonNode cluster) => $"{cluster["diagnosis"]!["phase"]}" == "AwaitingRepair";

    public static string Id(this JsonNode operation) =>
        operation["id"]?.GetValue<string>() ?? throw new InvalidOperationException($"This is no operation: {operation}");
}
