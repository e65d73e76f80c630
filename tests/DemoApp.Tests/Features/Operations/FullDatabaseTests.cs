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
    public async Task Reset_OfAFullDatabase_DeletesOnlyTheShopsKeys()
    {
        await using var redis = await ConnectionMultiplexer.ConnectAsync(
            program.Services.GetRequiredService<TestdbSites>().Home.Config.Testdb);
        var database = redis.GetDatabase();
        RedisKey[] others = ["myapp:setting", $"shop:cart:{new string('f', 32)}"];
        await database.StringSetAsync(others[0], "1");
        await database.HashSetAsync(others[1], "sku-17", 2);
        using var client = program.Client(presenter: true);

        await FillWithCartsAsync(client, database);
        await WaitForSuccessAsync(client, await ResetAsync(client));
        Assert.DoesNotContain(false, await Task.WhenAll(others.Select(key => database.KeyExistsAsync(key))));
    }

    private static async Task FillWithCartsAsync(HttpClient client, IDatabase database)
    {
        // The database may get below its limit again by itself, so it is topped up until the shop has noticed.
        var keys = 0;
        await Until.SeenAsync(
            "a failing shop and the warning",
            async () =>
            {
                await Assert.ThrowsAsync<RedisServerException>(async () =>
                {
                    for (; keys < 1000; keys++)
                    {
                        var lines = Enumerable.Range(1, 100).Select(n => new HashEntry($"{n}@r{n}:a:mug:1", n));
                        await database.HashSetAsync($"shop:cart:{keys:x32}", [.. lines]);
                    }
                });
                return (Status: await StatusAsync(client, "/"), Plan: $"{await PostResetAsync(client, "?validateOnly=true")}");
            },
            seen => seen.Status == HttpStatusCode.InternalServerError && seen.Plan.Contains("is out of memory", StringComparison.Ordinal));
    }

    private static async Task<string> ResetAsync(HttpClient client) => $"/api/v1/operations/{(await PostResetAsync(client, ""))["id"]}";

    private static async Task WaitForSuccessAsync(HttpClient client, string path)
    {
        var ended = await Until.SeenAsync(
            "the end", () => client.GetFromJsonAsync<JsonNode>(path, Ct), view => $"{view!["status"]}" != "running");

        Assert.True($"{ended!["status"]}" == "succeeded", ended.ToJsonString());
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
