using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Telemetry;

[Collection(Labs.Operations)]
public sealed class ProbeTests(SharedLab shared) : SharedLabTests(shared)
{
    private static readonly string[] Controls =
    [
        "/livez", "/readyz", "/version", "/metrics", "/admin", "/admin/sign-in", "/api/v1/live", "/api/v1/clusters",
        "/api/v1/clusters/demo-clustera", "/api/v1/operations", "/api/v1/me", "/swagger/v1/swagger.json",
    ];

    [Fact]
    public async Task Health_DuringABreak_SaysWhichDependencyIsNotWell_AndTheControlsAnswer()
    {
        await Until.SeenAsync("all well", () => HealthAsync(Lab), health => $"{health["status"]}" == "pass");

        (await Lab.BreakByKubectlAsync()).Succeeded();
        var health = await Until.SeenAsync(
            "a silent testdb", () => HealthAsync(Lab), health => $"{health["checks"]!["testdb:status"]![0]!["observedValue"]}" == "Silent");

        Assert.Equal("warn", $"{health["status"]}");
        var testdb = health["checks"]!["testdb:status"]!.AsArray();
        Assert.Equal("fail", $"{testdb[0]!["status"]}");
        Assert.Equal("pass", $"{testdb[1]!["status"]}");
        Assert.All(health["checks"]!["kubernetes:connected"]!.AsArray(), check => Assert.Equal("pass", $"{check!["status"]}"));
        await Lab.StatusBecomesAsync("/", 504);
        foreach (var path in Controls)
        {
            Assert.True(await Lab.StatusAsync(path) == 200, path);
        }
        Assert.Equal(404, await Lab.StatusAsync("/api/v1/clusters/nowhere"));
    }

    private static async Task<JsonNode> HealthAsync(DemoProgram program)
    {
        using var answer = await program.Http.GetAsync(new Uri("/health", UriKind.Relative), TestContext.Current.CancellationToken);
        Assert.Equal((200, "application/health+json"), ((int)answer.StatusCode, answer.Content.Headers.ContentType?.MediaType));
        return JsonNode.Parse(await answer.Content.ReadAsStringAsync(TestContext.Current.CancellationToken))!;
    }
}
