using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Stories;

/// <summary>The commands of the workshop's other modules, of Redis' quick start and of k9s, as people type them.</summary>
[Collection(Labs.Clients)]
public sealed class WorkshopModulesTests(SharedLab shared) : SharedLabTests(shared)
{
    [Fact]
    public async Task RedisCliInAPod_WritesInOneCluster_AndReadsInTheOther()
    {
        Assert.Equal("OK\n", (await CliAsync("demo-clustera", "-h", "testdb", "-p", "11069", "SET", "pod:greeting", "hello")).Output);
        await Until.SeenAsync(
            "the value in demo-clusterb",
            async () => (await CliAsync("demo-clusterb", "-h", "testdb.redis.svc", "-p", "11069", "GET", "pod:greeting")).Output,
            value => value == "hello\n");

        var unknown = await CliAsync("demo-clustera", "-h", "orders", "-p", "11069", "PING");
        Assert.Equal(1, unknown.ExitCode);
        Assert.StartsWith("Could not connect to Redis at orders:11069: Name or service not known", unknown.Error, StringComparison.Ordinal);
        var closed = await CliAsync("demo-clustera", "-h", "testdb", "PING");
        Assert.StartsWith("Could not connect to Redis at testdb:6379: Connection refused", closed.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--raw")]
    [InlineData("--no-raw")]
    public async Task RedisCliInAPod_PrintsWhatTheRealOnePrints(string form)
    {
        const string everyType = "return {1, 'a\"\\nä', false, {}, {2, {3, 4}}, redis.status_reply('FINE'), 7, 8, 9, {10, 11}}";
        foreach (var command in (string[][])[["EVAL", everyType, "0"], ["GET", "pod:missing"], ["GET"]])
        {
            var real = await Lab.RedisAsync(0, [form, .. command]);
            Assert.Equal(real.Output, (await CliAsync("demo-clustera", ["-h", "testdb", "-p", "11069", form, .. command])).Output);
        }
    }

    [Fact]
    public async Task Events_AreTheSameInBothApis()
    {
        var core = await GetAsync("events", "involvedObject.kind=Node", "{.items[*].involvedObject.name} {.items[*].message}");
        Assert.Contains("lab-node", core, StringComparison.Ordinal);
        Assert.Equal(core, await GetAsync("events.events.k8s.io", "regarding.kind=Node", "{.items[*].regarding.name} {.items[*].note}"));

        (await CreateAsync("""
            {"apiVersion":"events.k8s.io/v1","kind":"Event","metadata":{"name":"noted","namespace":"default"},"reason":"Mine","note":"hello",
             "eventTime":"2030-01-01T00:00:00.000000Z","regarding":{"kind":"Pod","name":"noted","namespace":"default"}}
            """, dryRun: false)).Succeeded();
        Assert.Equal("hello", await GetAsync("events", "involvedObject.name=noted", "{.items[*].message}"));
        Assert.Matches(@"Mine\s+pod/noted\s+hello", (await Lab.KubectlAsync("-n", "default", "get", "events.events.k8s.io")).Output);

        async Task<string> GetAsync(string resource, string selector, string path) =>
            (await Lab.KubectlAsync("get", resource, "-A", "--field-selector", selector, "-o", $"jsonpath={path}")).Succeeded().Output;
    }

    [Theory]
    [InlineData("v1", "RedisEnterpriseCluster", "other", """{"nodes":3,"activeActive":{"method":"ingress"}}""", "only one rec")]
    [InlineData("v1alpha1", "RedisEnterpriseDatabase", "orders", """{"type":"redis","defaultUser":true}""", "only one database: testdb")]
    public async Task ObjectThatNothingActsOn_IsAcceptedWithAWarning(string version, string kind, string name, string spec, string warning)
    {
        var answer = await CreateAsync(
            $$"""
            {"apiVersion":"app.redislabs.com/{{version}}","kind":"{{kind}}","metadata":{"name":"{{name}}","namespace":"redis"},
             "spec":{{spec}}}
            """);
        Assert.Contains(warning, answer.Succeeded().Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""{"spec":{"nodes":5,"podAnnotations":{"a":"b"}}}""",
        "Warning: The lab stores these fields, but ignores them: spec.podAnnotations.\n")]
    [InlineData("""{"spec":{"clusterRecovry":true}}""", "Warning: unknown field \"spec.clusterRecovry\"\n")]
    [InlineData("""{"spec":{"clusterRecovery":true}}""", "")]
    public async Task PatchOfTheRec_WarnsOnlyAboutFieldsWithoutEffect(string patch, string warning) => Assert.Equal(
        warning,
        (await Lab.KubectlAsync("-n", "redis", "patch", "rec", "demo-clustera", "--dry-run=server", "--type=merge", "-p", patch))
            .Succeeded().Error);

    [Theory]
    [InlineData("""patch redb testdb --dry-run=server --type=merge -p {"spec":{"memorySize":"2GB"}}""", "its maximum, 1GB")]
    [InlineData("""patch redb testdb --dry-run=server --type=merge -p {"spec":{"memorySize":"512"}}""", "Use a size from 1MB to 1GB")]
    [InlineData("""patch rec demo-clustera --dry-run=server --type=merge -p {"spec":{"nodes":7}}""", "Use 3 or 5")]
    [InlineData("""patch configmap demoapp-route --dry-run=server -p {"data":{"service":"other"}}""", "testdb-federated and group")]
    [InlineData("set env deploy/demoapp --dry-run=server REDIS_HOST=other", "ignores its image, variables")]
    [InlineData("run debug --rm -i --image=busybox -- sh", "kubectl exec -it")]
    [InlineData("get pvc", "The lab has no volumes")]
    public async Task Command_ThatTheLabCannotHonour_SaysSoAtOnce(string command, string explanation) =>
        Assert.Contains(explanation, (await Lab.KubectlAsync(["-n", "redis", .. command.Split(' ')])).Error, StringComparison.Ordinal);

    [Theory]
    [InlineData("""{"action":"delay","direction":"both","delay":{"latency":"1ms"}""", "needs spec.target")]
    [InlineData("""{"action":"bandwidth","bandwidth":{"rate":"1mbps"}""", "limit")]
    public async Task FaultThatChaosMeshRefuses_IsRefused(string spec, string reason)
    {
        var answer = await CreateAsync(Fault(spec));
        Assert.Equal(1, answer.ExitCode);
        Assert.Contains(reason, answer.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Fault_UnderADefinitionWithoutStatusSubresource_GetsItsStatus()
    {
        await SetSubresourcesAsync("{}");
        (await CreateAsync(Fault("""{"action":"delay","delay":{"latency":"1ms"}"""), dryRun: false)).Succeeded();
        var waited = await Lab.KubectlAsync("-n", "redis", "wait", "networkchaos/mine", "--for=condition=AllInjected", "--timeout=20s");
        (await Lab.KubectlAsync("-n", "redis", "delete", "networkchaos/mine")).Succeeded();
        await SetSubresourcesAsync("""{"status":{}}""");
        waited.Succeeded();

        async Task SetSubresourcesAsync(string value) => (await Lab.KubectlAsync(
            "patch", "crd/networkchaos.chaos-mesh.org", "--type=json", "-p",
            $$"""[{"op":"replace","path":"/spec/versions/0/subresources","value":{{value}}}]""")).Succeeded();
    }

    private static string Fault(string unclosedSpec) =>
        """{"apiVersion":"chaos-mesh.org/v1alpha1","kind":"NetworkChaos","metadata":{"name":"mine","namespace":"redis"},"spec":"""
        + unclosedSpec + ""","mode":"all","selector":{"namespaces":["redis"]}}}""";

    private Task<ToolAnswer> CliAsync(string cluster, params string[] arguments) => Lab.KubectlAsync(
        ["--context", cluster, "-n", "redis", "exec", $"{cluster}-0", "-c", "redis-enterprise-node", "--", "redis-cli", .. arguments]);

    private async Task<ToolAnswer> CreateAsync(string manifest, bool dryRun = true)
    {
        var file = Path.Combine(Lab.Folder, "manifest.json");
        await File.WriteAllTextAsync(file, manifest, TestContext.Current.CancellationToken);
        return await Lab.KubectlAsync("create", "-f", file, $"--dry-run={(dryRun ? "server" : "none")}");
    }
}
