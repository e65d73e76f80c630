using System.Net;
using DemoApp.Redis;
using DemoApp.Tests.Features.Shop;
using DemoApp.Tests.Redis.Errors;
using Xunit;

namespace DemoApp.Tests.Redis.Access;

[CiTier]
public sealed class PasswordTests : IDisposable
{
    /// <summary>What docs/own-redis.md says a user needs.</summary>
    private static readonly string[] Rights = ["on", "~shop:*", "+@read", "+@write", "+@connection", "+info"];

    private readonly string user = Path.GetTempFileName();
    private readonly string password = Path.GetTempFileName();
    private readonly ConfiguredRedis redis = new("--port", "{port}", "--requirepass", "admin") { Password = "admin" };

    [Fact]
    public async Task Password_Replaced_IsUsedWithoutARestart()
    {
        await File.WriteAllTextAsync(user, "shop\n", TestContext.Current.CancellationToken);
        await GiveAsync("first", ">first");
        await using var shop = await StartAsync();
        Assert.Equal(HttpStatusCode.OK, (await shop.GetAsync("/")).Status);

        var before = await ConnectionsAsync();
        await GiveAsync("second", ">second");
        // The connection is replaced while the old password is still good.
        await Until.TrueAsync("a new connection", async () => !(await ConnectionsAsync()).Intersect(before).Any());
        Assert.Equal(HttpStatusCode.OK, (await shop.GetAsync("/")).Status);
    }

    [Fact]
    public async Task Password_ReplacedInTheDatabaseFirst_IsUsedOnceItIsInTheFile()
    {
        await File.WriteAllTextAsync(user, "shop", TestContext.Current.CancellationToken);
        await GiveAsync("first", ">first");
        await using var shop = await StartAsync();
        await redis.ExecuteAsync("ACL", "SETUSER", "shop", "resetpass", ">second");
        await redis.ExecuteAsync("CLIENT", "KILL", "USER", "shop");
        await shop.Monitor.UntilAsync(() => shop.Monitor["site-a"].Detail?.Contains("rejects the password", StringComparison.Ordinal) == true);

        await File.WriteAllTextAsync(password, "second", TestContext.Current.CancellationToken);
        await shop.UntilAsync(TestdbStatus.Serving);
        Assert.Equal(HttpStatusCode.OK, (await shop.GetAsync("/")).Status);
    }

    public void Dispose()
    {
        redis.Dispose();
        File.Delete(user);
        File.Delete(password);
    }

    private async Task<ShopHost> StartAsync()
    {
        var shop = await ShopHost.StartAsync(
            redis.Port, ("Clusters:0:TestdbUserFile", user), ("Clusters:0:TestdbPasswordFile", password), ("Testdb:QuietProbeInterval", "00:00:00.1"));
        await shop.UntilAsync(TestdbStatus.Serving);
        return shop;
    }

    private async Task GiveAsync(string text, string rule)
    {
        await redis.ExecuteAsync("ACL", ["SETUSER", "shop", .. Rights, rule]);
        await File.WriteAllTextAsync(password, text, TestContext.Current.CancellationToken);
    }

    /// <summary>The ids of the page's connections.</summary>
    private async Task<IEnumerable<string>> ConnectionsAsync() =>
        [.. $"{await redis.ExecuteAsync("CLIENT", "LIST")}".Split('\n').Where(line =>
            line.Contains("user=shop ", StringComparison.Ordinal) && line.Contains("name=demoapp-shop ", StringComparison.Ordinal)).Select(line => line.Split(' ')[0])];
}
