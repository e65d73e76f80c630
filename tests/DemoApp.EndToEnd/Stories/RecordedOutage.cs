using System.Net.ServerSentEvents;
using System.Text;
using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using Microsoft.Extensions.Caching.Distributed;
using Microsoft.Extensions.Caching.StackExchangeRedis;
using StackExchange.Redis;
using Xunit;

namespace DemoApp.EndToEnd.Stories;

/// <summary>
/// Breaks and recovers the first cluster once with kubectl, and records what each observer saw. The tests find the lab recovered.
/// </summary>
public sealed class RecordedOutage(SharedLab shared) : IAsyncDisposable
{
    internal const string CacheClient = "cart-service";

    private static readonly string[] Controls =
    [
        "/livez", "/readyz", "/version", "/metrics", "/admin", "/admin/sign-in", "/api/v1/live", "/api/v1/clusters",
        "/api/v1/clusters/demo-clustera", "/api/v1/operations", "/api/v1/me", "/swagger/v1/swagger.json",
    ];

    private static readonly DistributedCacheEntryOptions Sliding = new()
    {
        SlidingExpiration = TimeSpan.FromMinutes(10),
        AbsoluteExpirationRelativeToNow = TimeSpan.FromHours(1),
    };

    private Task? recording;

    internal DemoProgram Lab => shared.Program;

    /// <summary>The value of the key <c>before-the-break</c>.</summary>
    internal string Value { get; } = $"kept-{Guid.NewGuid():N}";

    /// <summary>ASP.NET Core's distributed cache, unmodified. It stores the cart <c>ada</c> before the break.</summary>
    internal RedisCache Cache { get; } = new(new RedisCacheOptions
    {
        Configuration = $"127.0.0.1:{shared.Program.TestdbPorts[0]},name={CacheClient},connectTimeout=3000,asyncTimeout=6000",
        InstanceName = "carts:",
    });

    /// <summary>What was watched from before the break until after the recovery.</summary>
    internal Watches Watched { get; private set; } = null!;

    /// <summary>What was read while the rec ran again and its database was still silent.</summary>
    internal Samples WhileSilent { get; private set; } = null!;

    /// <summary>The last message that a subscriber of the feed got before the break.</summary>
    internal SseItem<string> FeedBefore { get; private set; }

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync()
    {
        Cache.Dispose();
        await shared.ResetAsync();
    }

    /// <summary>Tests call this, because a missing tool skips a test but fails a fixture.</summary>
    internal Task RecordOnceAsync() => recording ??= RecordAsync();

    /// <returns>Null if testdb does not reply.</returns>
    internal async Task<string?> ReadCartAsync()
    {
        try
        {
            return await Cache.GetStringAsync("ada", Ct);
        }
        catch (Exception error) when (error is RedisException or TimeoutException)
        {
            return null;
        }
    }

    private async Task RecordAsync()
    {
        await Until.SeenAsync("good health", HealthAsync, health => health.Status() == "pass");
        (await Lab.RedisAsync(0, "SET", "before-the-break", Value)).Succeeded();
        (await Lab.RedisAsync(0, "INCRBY", "counted-before", "7")).Succeeded();
        await Cache.SetStringAsync("ada", "1 kettle", Sliding, Ct);
        await Cache.RefreshAsync("ada", Ct);

        using var recs = await Lab.KubectlWatchAsync("get", "rec", "-n", "redis", "-w");
        using var pods = await Lab.KubectlWatchAsync("get", "pods", "-n", "redis", "-w");
        using var endpoints = await Lab.KubectlWatchAsync("get", "endpoints", "testdb", "-n", "redis", "-w");
        await using var here = new PageWatch(Lab, "/");
        await using var there = new PageWatch(Lab, "/sites/demo-clusterb");
        await using var redis = new RedisWatch(Lab, 0);
        await ClientsSeeAsync(200, "answered");
        FeedBefore = (await ReadFeedAsync(after: null, count: 1))[0];

        await using var cordon = await Cordon.CreateAsync(Lab);
        (await Lab.BreakByKubectlAsync()).Succeeded();
        await ClientsSeeAsync(500, "refused");
        await cordon.LiftAsync();
        await Lab.RecRunsAgainAsync();
        WhileSilent = await SampleAsync();
        await ClientsSeeAsync(504, "hung");

        await Lab.RecoverDatabaseAsync();
        await ClientsSeeAsync(200, "answered");
        Watched = new(here.Statuses, there.Statuses, redis.Seen, recs.Current, pods.Current, endpoints.Current);

        Task ClientsSeeAsync(int status, string ping) => Until.TrueAsync(
            $"a page with {status} and a PING that is {ping}",
            () => here.Last == status && redis.Last == ping,
            () => $"{here} | {string.Join(' ', redis.Seen)}");
    }

    private async Task<Samples> SampleAsync()
    {
        // The cache waits for its timeout while the other samples are taken.
        var cart = ReadCartAsync();
        var health = await Until.SeenAsync(
            "a silent testdb", HealthAsync, health => $"{health["checks"]!["testdb:status"]![0]!["observedValue"]}" == "Silent");
        var controls = new Dictionary<string, int>();
        foreach (var path in Controls)
        {
            controls[path] = await Lab.StatusAsync(path);
        }
        var rladmin = await Lab.KubectlAsync("-n", "redis", "exec", "demo-clustera-0", "--", "rladmin", "status", "databases");
        var files = Directory.GetFiles(Path.Combine(Lab.DataDirectory, "clusters", "demo-clustera"), "*", SearchOption.AllDirectories);
        string[] filesWithValue = [.. files.Where(ContainsValue)];
        var missed = await ReadFeedAsync(FeedBefore.EventId, count: 10);
        return new(health, controls, rladmin, filesWithValue, missed, await cart);
    }

    private async Task<JsonNode> HealthAsync()
    {
        using var response = await Lab.Http.GetAsync(new Uri("/health", UriKind.Relative), Ct);
        Assert.Equal((200, "application/health+json"), ((int)response.StatusCode, response.Content.Headers.ContentType?.MediaType));
        return JsonNode.Parse(await response.Content.ReadAsStringAsync(Ct))!;
    }

    private async Task<SseItem<string>[]> ReadFeedAsync(string? after, int count)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "/api/v1/live/stream");
        if (after is not null)
        {
            request.Headers.Add("Last-Event-ID", after);
        }
        using var response = await Lab.Http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, Ct);
        return await SseParser.Create(await response.Content.ReadAsStreamAsync(Ct)).EnumerateAsync(Ct).Take(count).ToArrayAsync(Ct);
    }

    private bool ContainsValue(string file)
    {
        using var stream = new FileStream(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
        using var reader = new StreamReader(stream, Encoding.Latin1);
        return reader.ReadToEnd().Contains(Value, StringComparison.Ordinal);
    }

    internal sealed record Watches(
        IReadOnlyList<int> OwnPage,
        IReadOnlyList<int> OtherPage,
        IReadOnlyList<string> Pings,
        IReadOnlyList<string> Recs,
        IReadOnlyList<string> Pods,
        IReadOnlyList<string> Endpoints);

    internal sealed record Samples(
        JsonNode Health,
        IReadOnlyDictionary<string, int> Controls,
        ToolAnswer Rladmin,
        IReadOnlyList<string> FilesWithValue,
        IReadOnlyList<SseItem<string>> ResumedFeed,
        string? Cart);
}
