using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using DemoApp.Tests.Running;
using k8s;
using k8s.Models;
using Xunit;

namespace DemoApp.Tests.Story;

/// <summary>The workshop's six acts against the whole program and its lab, with nothing but HTTP.</summary>
[StartsEarly]
public sealed class StoryOverHttpTests : IAsyncLifetime
{
    private const string A = "demo-clustera";
    private const string B = "demo-clusterb";

    private readonly RunningApplication program = new();
    private HttpClient presenter = null!;
    private HttpClient attendee = null!;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        await program.InitializeAsync();
        presenter = program.Client(presenter: true);
        attendee = new() { BaseAddress = program.Address };
    }

    public async ValueTask DisposeAsync()
    {
        presenter?.Dispose();
        attendee?.Dispose();
        await program.DisposeAsync();
    }

    [Fact]
    public async Task Story_FromBreakToReset_ShowsBothErrorsAndLosesNoWrite()
    {
        await Until.SeenAsync("good health", () => ReadAsync("/health"), health => $"{health["status"]}" == "pass");
        await AddToCartAsync("mug");
        await CartHasAsync(B, "mug");

        await CordonAsync(true);
        var breaking = await StartAsync(new { kind = "break", clusters = (string[])[A] });
        await PageShowsAsync("/", HttpStatusCode.InternalServerError, "Redis is not reachable");
        await CordonAsync(false);
        await PageShowsAsync("/", HttpStatusCode.GatewayTimeout, "gateway timeout");
        await PageShowsAsync($"/sites/{B}", HttpStatusCode.OK, B);
        await SucceedsAsync(breaking);

        await SucceedsAsync(await StartAsync(new { kind = "federate" }));
        await SucceedsAsync(await StartAsync(new { kind = "route", cluster = A, service = "testdb-federated" }));
        await PageShowsAsync("/", HttpStatusCode.OK, "testdb-federated");
        await AddToCartAsync("lamp");

        await SucceedsAsync(await StartAsync(new { kind = "repair", cluster = A }));
        await SucceedsAsync(await StartAsync(new { kind = "reset" }));
        Assert.Equal("testdb", $"{(await ReadAsync($"/api/v1/clusters/{A}"))["route"]!["service"]}");
        await CartHasAsync(A, "lamp", "mug");
        await PageShowsAsync("/report", HttpStatusCode.OK, A);
        Assert.Empty(program.Errors);
    }

    /// <summary>New pods stay pending on cordoned nodes, so the 500 lasts until the test has seen it.</summary>
    private async Task CordonAsync(bool unschedulable)
    {
        using var cluster = new k8s.Kubernetes(KubernetesClientConfiguration.BuildConfigFromConfigFile(program.Kubeconfig, A));
        var patch = new V1Patch(new { spec = new { unschedulable } }, V1Patch.PatchType.MergePatch);
        foreach (var node in (await cluster.CoreV1.ListNodeAsync(cancellationToken: Ct)).Items)
        {
            await cluster.CoreV1.PatchNodeAsync(patch, node.Metadata.Name, cancellationToken: Ct);
        }
    }

    private async Task<JsonNode> ReadAsync(string path) => (await presenter.GetFromJsonAsync<JsonNode>(path, Ct))!;

    private async Task<string> StartAsync(object operation)
    {
        using var response = await presenter.PostAsJsonAsync("/api/v1/operations", operation, Ct);
        Assert.True(response.StatusCode == HttpStatusCode.Accepted, await response.Content.ReadAsStringAsync(Ct));
        return response.Headers.Location!.OriginalString;
    }

    private async Task SucceedsAsync(string operation)
    {
        var ended = await Until.SeenAsync("the operation's end", () => ReadAsync(operation), view => $"{view["status"]}" != "running");
        Assert.True($"{ended["status"]}" == "succeeded", ended.ToJsonString());
    }

    private async Task AddToCartAsync(string product)
    {
        using var response = await attendee.PostAsJsonAsync($"/api/v1/sites/{A}/cart", new { product, quantity = 1 }, Ct);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
    }

    private Task CartHasAsync(string site, params string[] products) => Until.SeenAsync(
        $"{string.Join(" and ", products)} in the cart at {site}",
        async () => JsonNode.Parse((await GetAsync($"/api/v1/sites/{site}/shop")).Body)!["cart"]?["lines"]?.AsArray() ?? [],
        lines => lines.Select(line => $"{line!["quantity"]} {line["product"]}").Order().SequenceEqual(products.Select(id => $"1 {id}")));

    private Task PageShowsAsync(string path, HttpStatusCode status, string text) => Until.SeenAsync(
        $"{status} with '{text}' at {path}", () => GetAsync(path),
        page => page.Status == status && page.Body.Contains(text, StringComparison.OrdinalIgnoreCase));

    private async Task<(HttpStatusCode Status, string Body)> GetAsync(string path)
    {
        using var response = await attendee.GetAsync(path, Ct);
        return (response.StatusCode, await response.Content.ReadAsStringAsync(Ct));
    }
}
