using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Operations;

/// <summary>A drill that a test plays as a learner would: with a shell, kubectl and the HTTP API.</summary>
internal sealed record PlayedDrill(DemoProgram Lab, string Id, string Broken)
{
    private static readonly string[] Clusters = ["demo-clustera", "demo-clusterb"];

    public string Healthy => Clusters.First(cluster => cluster != Broken);

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public static async Task<PlayedDrill> BeginAsync(DemoProgram lab, int? incident)
    {
        // On a busy machine a probe may time out, and the lab then counts as unhealthy for a moment.
        var begun = await Until.SeenAsync(
            "the drill to be accepted", () => lab.AskAsync(new JsonObject { ["kind"] = "drill", ["incident"] = incident }.ToJsonString()),
            answer => answer.Status == HttpStatusCode.Accepted);
        var drill = new PlayedDrill(lab, begun.Body.Id(), Clusters[0]);
        var symptom = $"{(await drill.UntilAsync(view => view.Status() == "running"))["symptom"]}";
        var isFirst = Clusters.Any(cluster => symptom.Contains(cluster, StringComparison.Ordinal))
            ? symptom.Contains(Clusters[0], StringComparison.Ordinal) : await drill.RunAsync("broken get networkchaos -o name") != "";
        return isFirst ? drill : drill with { Broken = Clusters[1] };
    }

    /// <summary>Returns what drills change in the clusters.</summary>
    public static async Task<string> ObjectsAsync(DemoProgram lab) => string.Concat(await Task.WhenAll(Clusters.Select(async cluster =>
        (await lab.KubectlAsync(
            "--context", cluster, "get", "node,svc,rec,redb,reaadb,deploy,secret,networkchaos", "-o",
            "jsonpath={range .items[*]}{.metadata.name} {.metadata.labels} {.spec.unschedulable} {.spec.memorySize} {.spec.persistence} "
                + "{.spec.selector} {.spec.replicas};{end}"))
        .Succeeded().Output)));

    /// <summary>Runs a script in which <c>broken</c> and <c>healthy</c> are kubectl for the clusters $B and $H.</summary>
    public async Task<string> RunAsync(string script)
    {
        const string prelude = """set -e; broken() { kubectl --context $B "$@"; }; healthy() { kubectl --context $H "$@"; }; """;
        var environment = new Dictionary<string, string>
        {
            ["KUBECONFIG"] = Lab.Kubeconfig,
            ["HOME"] = Lab.Folder,
            ["B"] = Broken,
            ["H"] = Healthy,
            ["DRILL"] = Id,
        };
        var answer = await Tool.RunAsync("sh", ["-c", prelude + script], environment: environment);
        Assert.True(answer.ExitCode == 0, $"{script}: {answer.Output} {answer.Error}");
        return answer.Output;
    }

    public Task<JsonNode> UntilAsync(Func<JsonNode, bool> holds) =>
        Until.SeenAsync("the drill to move on", async () => (await Lab.Http.GetFromJsonAsync<JsonNode>("/api/v1/drill", Ct))!, holds);

    /// <summary>Waits until the drill is over and the lab is restored.</summary>
    public async Task<JsonNode> EndedAsync()
    {
        var ended = await UntilAsync(view => view.Status() != "running" && !(bool)view["restoring"]!);
        Assert.Null((string?)ended["error"]);
        return ended;
    }

    /// <summary>As <see cref="EndedAsync"/>, for a drill that gets solved. Both shops must serve throughout the restore.</summary>
    public async Task<JsonNode> RestoredWithoutDowntimeAsync()
    {
        await UntilAsync(view => view.Status() != "running");
        var ended = EndedAsync();
        List<string> failures = [];
        while (!ended.IsCompleted)
        {
            foreach (var cluster in Clusters)
            {
                if (await Lab.StatusAsync($"/sites/{cluster}") is not 200 and var status)
                {
                    failures.Add($"{cluster} {status}");
                }
            }
            await Task.WhenAny(ended, Task.Delay(TimeSpan.FromMilliseconds(50), TimeProvider.System, Ct));
        }
        Assert.Empty(failures);
        return await ended;
    }

    /// <summary>Takes all hints.</summary>
    public async Task<JsonArray> HintsAsync()
    {
        await PostAsync("drill/hints");
        await PostAsync("drill/hints");
        return (await PostAsync("drill/hints"))["hints"]!.AsArray();
    }

    public async Task<JsonNode> PostAsync(string path, object? body = null)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, $"/api/v1/{path}") { Content = JsonContent.Create(body ?? new { }) };
        request.Headers.Authorization = new("Bearer", DemoProgram.Passcode);
        using var response = await Lab.Http.SendAsync(request, Ct);
        var text = await response.Content.ReadAsStringAsync(Ct);
        Assert.True(response.IsSuccessStatusCode, text);
        return JsonNode.Parse(text)!;
    }
}
