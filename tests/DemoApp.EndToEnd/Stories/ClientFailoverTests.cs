using System.Net;
using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using StackExchange.Redis;
using StackExchange.Redis.Availability;
using Xunit;

namespace DemoApp.EndToEnd.Stories;

/// <summary>docs/client-failover.md: the availability API, and the lag-aware health checks of real clients.</summary>
[Collection(Labs.Clients)]
public sealed class ClientFailoverTests(SharedLab shared) : SharedLabTests(shared)
{
    private const string Lag = "?extend_check=lag";

    [Fact]
    public async Task Api_DescribesEachClustersOwnDatabase_AndRefusesEverythingElse()
    {
        using var api = new RestApi(Lab);
        var b = api.Urls[1];

        var list = await api.SendAsync($"{b}/v1/bdbs?fields=uid,endpoints");
        Assert.Equal(
            JsonNode.Parse($$"""
                [{"uid":2,"endpoints":[{"uid":"2:1","dns_name":"redis-11069.demo-clusterb.redis.svc.cluster.local",
                  "addr":["127.0.0.1","localhost"],"addr_type":"external","port":{{Lab.TestdbPorts[1]}},"proxy_policy":"single"}]}]
                """)!.ToJsonString(),
            list.Body);
        Assert.Equal((200, """{"uid":2,"crdt":true}"""), await api.SendAsync($"{b}/v1/bdbs/2?fields=uid,crdt"));
        Assert.Equal((200, ""), await api.SendAsync($"{b}/v1/local/bdbs/2/endpoint/availability"));
        if (OperatingSystem.IsLinux())
        {
            Assert.Equal(list, await api.SendAsync($"https://127.0.0.2:{new Uri(api.Urls[0]).Port}/v1/bdbs?fields=uid,endpoints"));
        }

        AssertError(401, "unauthorized", await api.SendAsync($"{b}/v1/bdbs", password: ""));
        AssertError(401, "unauthorized", await api.SendAsync($"{b}/v1/bdbs", password: "wrong"));
        AssertError(404, "db_not_found", await api.SendAsync($"{b}/v1/bdbs/1/availability"));
        AssertError(400, "invalid_request", await api.SendAsync($"{b}/v1/bdbs/2/availability?extend_check=load"));
        AssertError(400, "invalid_request", await api.SendAsync($"{b}/v1/bdbs/2/availability{Lag}&availability_lag_tolerance_ms=-1"));
        AssertError(404, "not_found", await api.SendAsync($"{b}/v1/cluster"));
        AssertError(404, "not_found", await api.SendAsync($"{b}/v1/bdbs/2", method: HttpMethod.Delete));

        await SetPasswordAsync("rotated");
        var (old, rotated) = (await api.SendAsync($"{b}/v1/bdbs"), await api.SendAsync($"{b}/v1/bdbs", "rotated"));
        await SetPasswordAsync(api.Password);
        Assert.Equal((401, 200), (old.Status, rotated.Status));

        async Task SetPasswordAsync(string password) => (await Lab.KubectlAsync(
            "--context", "demo-clusterb", "-n", "redis", "patch", "secret", "demo-clusterb", "--type", "merge",
            "--patch", $$$"""{"stringData":{"password":"{{{password}}}"}}""")).Succeeded();
    }

    [Fact]
    public async Task Faults_FailTheCheckOfTheClusterThatTheyAffect()
    {
        using var api = new RestApi(Lab);

        (await Lab.KubectlAsync("apply", "-f", Path.Combine(Repository.Root, "k8s", "chaos", "link-cut.yaml"))).Succeeded();
        await api.StatusesBecomeAsync($"{Lag}&availability_lag_tolerance_ms=600000", 200, 503);
        await api.StatusesBecomeAsync("", 200, 200);
        Assert.Equal(
            (503, """{"error_code":"bdb_unavailable","description":"BDB 2 is not available"}"""),
            await api.SendAsync($"{api.Urls[1]}/v1/bdbs/2/availability{Lag}"));
        AssertError(503, "bdb_endpoint_unavailable", await api.SendAsync($"{api.Urls[1]}/v1/local/bdbs/2/endpoint/availability{Lag}"));

        (await Lab.KubectlAsync("apply", "-f", Path.Combine(Repository.Root, "k8s", "chaos", "testdb-silent.yaml"))).Succeeded();
        await api.StatusesBecomeAsync("", 503, 200);
    }

    [Fact]
    [FullTier("It takes other people's clients through an outage.")]
    public async Task LagAwareClients_FailOver_AndFailBackOnlyWhenTheClusterHasCaughtUp()
    {
        using var api = new RestApi(Lab);
        using var python = StartRedisPy(api);
        ConnectionGroupMember[] members = [CreateMember(api, 0), CreateMember(api, 1)];
        await using var group = await ConnectionMultiplexer.ConnectGroupAsync(
            members, new MultiGroupOptions.Builder { HealthCheckInterval = TimeSpan.FromMilliseconds(250) });
        await BothUseAsync(0);

        await Lab.DoAsync(Requests.Break);
        await api.StatusesBecomeAsync(Lag, 503, 200);
        await BothUseAsync(1);
        await group.GetDatabase().StringSetAsync("client-failover", "written in B");

        await Lab.DoAsync("""{"kind":"fault","clusters":["demo-clusterb"],"fault":"linkCut"}""");
        await Lab.DoAsync(Requests.Repair);
        await api.StatusesBecomeAsync("", 200, 200);
        await api.StatusesBecomeAsync(Lag, 503, 200);
        await Until.TrueAsync("a connection to the repaired cluster", () => members[0] is { IsConnected: true, IsUnhealthy: false });
        // Fifteen commands of redis-py span several health checks of both clients.
        var start = python.Current.Length;
        await Until.TrueAsync("more commands", () => python.Current.Length > start + 15, () => python.Text);
        Assert.DoesNotContain(python.Current[start..], line => line.StartsWith($"{Lab.TestdbPorts[0]} ", StringComparison.Ordinal));
        Assert.Same(members[1], group.ActiveMember);

        await Lab.DoAsync("""{"kind":"endFault","clusters":["demo-clusterb"]}""");
        await BothUseAsync(0);
        Assert.Equal("written in B", await group.GetDatabase().StringGetAsync("client-failover"));

        Task BothUseAsync(int cluster) => Until.TrueAsync(
            $"both clients in cluster {cluster}",
            () => group.ActiveMember == members[cluster] && python.Current is [.., var last]
                && last.StartsWith($"{Lab.TestdbPorts[cluster]} ", StringComparison.Ordinal),
            () => $"StackExchange.Redis: {group.ActiveMember}. redis-py: {python.Text}");
    }

    private static void AssertError(int status, string code, (int Status, string Body) response) =>
        Assert.Equal((status, code), (response.Status, $"{JsonNode.Parse(response.Body)!["error_code"]}"));

    private ConnectionGroupMember CreateMember(RestApi api, int cluster)
    {
        var lagAware = new LagAwareOptions
        {
            RestEndpoint = new(api.Urls[cluster]),
            Credentials = _ => new(new NetworkCredential(api.User, api.Password)),
        };
        lagAware.TrustIssuer(api.CaFile);
        var configuration = ConfigurationOptions.Parse($"127.0.0.1:{Lab.TestdbPorts[cluster]},abortConnect=false,connectTimeout=2000");
        configuration.ReconnectRetryPolicy = new LinearRetry(250);
        return new(configuration) { Weight = 2 - cluster, FailbackHealthCheck = HealthCheck.LagAware(lagAware) };
    }

    /// <summary>Runs the Python example, which prints the port that served each command.</summary>
    private Lines StartRedisPy(RestApi api)
    {
        var snippet = File.ReadAllText(Path.Combine(Repository.Root, "examples", "failover", "lag_aware.py"));
        var fallbackModules = Path.Combine(Repository.Root, "tests", "libraries", "fallback");
        return new(Tool.Start(
            CondaTools.Find("python3"), ["-B", "-c", $"import sys; sys.path.append(sys.argv[1])\n{snippet}", fallbackModules],
            new Dictionary<string, string>
            {
                ["REDIS_URLS"] = string.Join(',', Lab.TestdbPorts.Select(port => $"redis://127.0.0.1:{port}")),
                ["REDIS_API_URLS"] = string.Join(',', api.Urls),
                ["REDIS_API_USER"] = api.User,
                ["REDIS_API_PASSWORD"] = api.Password,
                ["REDIS_API_CA_FILE"] = api.CaFile,
            }));
    }
}
