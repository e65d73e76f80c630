using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using DemoApp.Redis;
using DemoApp.Tests.Running;
using Microsoft.Extensions.DependencyInjection;
using StackExchange.Redis;
using Xunit;

namespace DemoApp.Tests.Features.Operations;

/// <summary>A reset gets the shop back from a full database. The lab has a small memory limit, so the test needs its own.</summary>
[CiTier]
public sealed class FullDatabaseTests : IAsyncLifetime
{
    private readonly RunningApplication program = new("--Lab:TestdbMemory=1MB");

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync() => program.InitializeAsync();

    public ValueTask DisposeAsync() => program.DisposeAsync();

    [Fact]
    public async Task Reset_OfAFullDatabase_DeletesTheShopsKeysAndOthersOnlyIfItMust()
    {
        await using var redis = await ConnectionMultiplexer.ConnectAsync(
            program.Services.GetRequiredService<TestdbSites>().Home.Config.Testdb);
        var database = redis.GetDatabase();
        await database.StringSetAsync("myapp:setting", "1");

        await FillAndResetAsync(database, "shop:cart:");
        Assert.True(await database.KeyExistsAsync("myapp:setting"));

        await FillAndResetAsync(database, "myapp:");
        Assert.False(await database.KeyExistsAsync("myapp:0"));
    }

    private async Task FillAndResetAsync(IDatabase database, string prefix)
    {
        // The database may get below its limit again by itself, so it is topped up until the shop has noticed.
        using var client = program.Client(presenter: true);
        var keys = 0;
        await Until.SeenAsync(
            "a failing shop and the warning",
            async () =>
            {
                await Assert.ThrowsAsync<RedisServerException>(async () =>
                {
                    for (; keys < 1000; keys++)
                    {
                        await database.StringSetAsync($"{prefix}{keys}", new string('x', 10_000));
                    }
                });
                return (Status: await StatusAsync(client, "/"), Plan: $"{await PostResetAsync(client, "?validateOnly=true")}");
            },
            seen => seen.Status == HttpStatusCode.InternalServerError && seen.Plan.Contains("is out of memory", StringComparison.Ordinal));

        var path = $"/api/v1/operations/{(await PostResetAsync(client, ""))["id"]}";
        var ended = await Until.SeenAsync(
            "the end", () => client.GetFromJsonAsync<JsonNode>(path, Ct), view => $"{view!["status"]}" != "running");

        Assert.True($"{ended!["result"]}".StartsWith("Reset in", StringComparison.Ordinal), ended.ToJsonString());
        foreach (var shop in (string[])["/", "/sites/demo-clusterb"])
        {
            await Until.SeenAsync($"the shop at {shop}", () => StatusAsync(client, shop), status => status == HttpStatusCode.OK);
        }
    }

    private static async Task<JsonNode> PostResetAsync(HttpClient client, string query)
    {
        using var response = await client.PostAsJsonAsync($"/api/v1/operations{query}", new { kind = "reset" }, Ct);
        return (await response.Content.ReadFromJsonAsync<JsonNode>(Ct))!;
    }

    private static async Task<HttpStatusCode> StatusAsync(HttpClient client, string path)
    {
        using var response = await client.GetAsync(path, Ct);
        return response.StatusCode;
    }
}
