using DemoApp.Commands;
using DemoApp.EndToEnd.Running;
using DemoApp.Features.Talk.Setup;
using Xunit;

namespace DemoApp.EndToEnd.Deployment.Own;

/// <summary>The check and the port-forward, with a lab's clusters as the user's own.</summary>
[StartsEarly]
public sealed class OwnClustersTests(SharedLab shared) : IClassFixture<SharedLab>
{
    private const string PortForwardRules = """
        - {apiGroups: [""], resources: [pods/portforward], verbs: [get, create]}
        - {apiGroups: [""], resources: [secrets], verbs: [get]}

        """;

    private DemoProgram Lab => shared.Program;

    [Fact]
    public async Task Check_OfASoundSetup_PrintsWhatTheManualShows_AndWritesOnlyExpiringKeys()
    {
        string[] listObjects = ["-n", "redis", "get", "configmaps,leases,services", "-o", "name"];
        var (objects, keys) = (await Lab.KubectlAsync(listObjects), await ListKeysAsync());

        var report = await OwnSetup.CheckAsync(OwnSetup.Contexts(Lab.Kubeconfig));

        var manual = File.ReadLines(Path.Combine(Repository.Root, "docs", "own-clusters.md")).Select(line => line.Trim());
        Assert.True(report.Ok, CheckHost.Format(report));
        // The manual leaves out the second cluster's lines, which mirror those of the first.
        var sections = CheckHost.Format(report).Split("\n\n");
        Assert.Equal(sections[0].Split('\n').Length, sections[1].Split('\n').Length);
        sections[1] = "demo-clusterb\n…";
        Assert.Contains(string.Join("\n\n", sections), string.Join('\n', manual), StringComparison.Ordinal);
        Assert.Equal(objects.Output, (await Lab.KubectlAsync(listObjects)).Output);
        var written = (await ListKeysAsync()).Except(keys).ToArray();
        Assert.NotEmpty(written);
        await Assert.AllAsync(written, async key =>
            Assert.Matches(@"^shop:check:\w+ [1-6][0-9]\n$", $"{key} {(await Lab.RedisAsync(1, "TTL", key)).Output}"));

        async Task<string[]> ListKeysAsync() => (await Lab.RedisAsync(0, "--scan")).Output.Split('\n');
    }

    /// <param name="mistake">Flags, with {a} for the first database's address and {closed} for a closed port.</param>
    [Theory]
    [InlineData("--Clusters:1:Context=typo", "settings", "no context 'typo'. Available contexts: demo-clustera")]
    [InlineData("--Clusters:1:Namespace=default", "settings", "Found demo-clusterb in namespace redis. Set --namespace")]
    [InlineData("--Clusters:1:Rec=rec", "settings", "--Clusters:1:Rec=demo-clusterb")]
    [InlineData("--Clusters:1:Discover=false --Clusters:1:PortForward=true --Clusters:1:Name=west", "rec", "Found demo-clusterb")]
    [InlineData("--Clusters:1:Database=shopdb", "database", "Otherwise check Clusters:1:Database")]
    [InlineData("--Clusters:1:Testdb={closed}", "database", "has never answered (connection refused). Check Clusters:1:Testdb")]
    [InlineData("--Clusters:1:Testdb={a}", "distinct", "reach the same database")]
    [InlineData("--Clusters:1:Context=demo-clustera", "distinct", "Set Clusters:1:Context")]
    public Task Check_WithAWrongSetting_NamesIt(string mistake, string check, string advice) => AssertFailsAsync(
        check, advice, Lab.Kubeconfig,
        mistake.Replace("{a}", $"127.0.0.1:{Lab.TestdbPorts[0]}", StringComparison.Ordinal)
            .Replace("{closed}", $"127.0.0.1:{FreePort.Next()}", StringComparison.Ordinal).Split(' '));

    [Theory]
    [InlineData("--appendonly no", "", "write", "did not arrive in demo-clusterb")]
    [InlineData("--requirepass right", ",password=wrong", "database", "rejects the password")]
    [InlineData("--appendonly no", ",ssl=true", "database", "TLS")]
    public async Task Check_WithAnotherServerAsTheSecondDatabase_NamesTheProblem(string server, string client, string check, string advice)
    {
        using var redis = new PlainRedis();
        await redis.StartAsync(server.Split(' '));

        await AssertFailsAsync(check, advice, Lab.Kubeconfig, $"--Clusters:1:Testdb={redis.Address}{client}");
    }

    [Theory]
    [InlineData("[pods/exec]", "permissions.repair", "get pods/exec of demo-clusterb-0")]
    [InlineData("[pods/portforward]", "database", "The port-forward to testdb in demo-clusterb is broken")]
    [InlineData("[secrets]", "database", "get secrets/redb-testdb")]
    public async Task Check_WithoutAPermission_NamesIt(string resource, string check, string advice)
    {
        await using var access = await LimitedAccess.CreateAsync(Lab);
        var rules = LimitedAccess.Rules.Concat(PortForwardRules.Split('\n').Select(rule => $"{rule}\n"));
        await access.GrantAsync(rules.Where(rule => !rule.Contains(resource, StringComparison.Ordinal)));

        await AssertFailsAsync(check, advice, Lab.Kubeconfig, $"--Clusters:1:Kubeconfig={access.Kubeconfig}");
    }

    [Theory]
    [InlineData("""{"persistentSpec":{"enabled":false}}""", """{"state":"Running"}""", "spec.persistentSpec.enabled is false")]
    [InlineData("{}", """{"state":"Running","licenseStatus":{"licenseState":"Expired"}}""", "its licence is Expired")]
    public async Task Check_OfARecThatMightNotRecover_SaysWhy(string spec, string status, string advice)
    {
        // No operator looks after this namespace, so the status stays.
        var (space, file) = ($"own-{Guid.NewGuid():N}", Path.Combine(Lab.Folder, "rec.json"));
        await File.WriteAllTextAsync(
            file, $$"""{"apiVersion":"app.redislabs.com/v1","kind":"RedisEnterpriseCluster","metadata":{"name":"rec"},"spec":{{spec}} }""",
            TestContext.Current.CancellationToken);
        (await Lab.KubectlAsync("create", "namespace", space)).Succeeded();
        (await Lab.KubectlAsync("-n", space, "create", "-f", file)).Succeeded();
        // The database has only its Services, like the workshop's.
        foreach (var name in (string[])["testdb", "redis-11069"])
        {
            await File.WriteAllTextAsync(
                file,
                $$"""
                {"apiVersion":"v1","kind":"Service","metadata":{"name":"{{name}}"},
                 "spec":{"selector":{"redis.io/bdb-1":"1"},"ports":[{"port":11069}]} }
                """,
                TestContext.Current.CancellationToken);
            (await Lab.KubectlAsync("-n", space, "create", "-f", file)).Succeeded();
        }
        (await Lab.KubectlAsync("-n", space, "patch", "rec/rec", "--subresource=status", "--type=merge", "-p", $"{{\"status\":{status}}}"))
            .Succeeded();

        await AssertFailsAsync(
            "rec", advice, Lab.Kubeconfig,
            $"--Clusters:0:Namespace={space}", $"--Clusters:0:Testdb=127.0.0.1:{Lab.TestdbPorts[0]}");
    }

    [Fact]
    public async Task Rehearsal_WithAnUnrelatedSecondDatabase_FailsBeforeItBreaksAnything()
    {
        using var redis = new PlainRedis();
        await redis.StartAsync();
        await using var demo = await OwnSetup.Start([.. OwnSetup.Contexts(Lab.Kubeconfig), $"--Clusters:1:Testdb={redis.Address}"])
            .WhenHealthyAsync();

        var id = await demo.BeginAsync("""{"kind":"story","rehearsal":true}""");
        var story = await Lab.OperationAsync(id, "to end", view => view["finishedAt"] is not null);

        Assert.Equal("failed", story.Status());
        Assert.Contains("did not arrive in demo-clusterb", $"{story["story"]!["verdict"]}", StringComparison.Ordinal);
        Assert.DoesNotContain(await demo.OperationsAsync(), operation => $"{operation!["kind"]}" == "break");
    }

    [Fact]
    [FullTier("It plays an outage through a slow tunnel, at the default limits.")]
    public async Task Shop_WhoseApiServerIsGone_FailsOver_AndKeepsThatRouteAfterwards()
    {
        var kubeconfig = Path.Combine(Lab.Folder, "distant.kubeconfig");
        File.Copy(Lab.Kubeconfig, kubeconfig);
        using var home = await DistantCluster.StartAsync(kubeconfig, "demo-clustera");
        await using var demo = await OwnSetup.Launch(kubeconfig).WhenHealthyAsync();

        // Without a ready pod the shop fails too, but the tunnel is not to blame.
        foreach (var (label, status) in new[] { ("\"none\"", 500), ("null", 200) })
        {
            var patch = $$"""{"spec":{"selector":{"extra":{{label}} } } }""";
            (await Lab.KubectlAsync("-n", "redis", "patch", "service/testdb", "--type=merge", "-p", patch)).Succeeded();
            await demo.StatusBecomesAsync("/", status);
            Assert.False((bool)(await demo.ClusterAsync())["database"]!["tunnelBroken"]!);
        }

        home.GoOffline();
        var cluster = await Until.SeenAsync(
            "a broken tunnel", demo.ClusterAsync, view => (bool)view["database"]!["tunnelBroken"]! && !(bool)view["connected"]!);
        Assert.NotEqual("AwaitingRepair", $"{cluster["diagnosis"]!["phase"]}");
        Assert.Contains("port-forward", (await demo.PageAsync("/")).Body, StringComparison.Ordinal);
        await AssertFailsAsync("settings", "Context demo-clustera's API server is unreachable", kubeconfig);
        await demo.DoAsync("""{"kind":"route","cluster":"demo-clustera","service":"group"}""");
        await demo.StatusBecomesAsync("/", 200);
        Assert.Contains("\"databaseUnknownSeconds\"", (await demo.PageAsync("/api/v1/report?format=json")).Body, StringComparison.Ordinal);

        home.GoOnline();
        await Until.SeenAsync("the route in another replica", Lab.ClusterAsync, view => $"{view["route"]!["service"]}" == "group");
        await demo.HealthyAsync();
        await demo.DoAsync("""{"kind":"route","cluster":"demo-clustera","service":"testdb"}""");
    }

    private static async Task AssertFailsAsync(string check, string advice, string kubeconfig, params string[] mistake)
    {
        var report = await OwnSetup.CheckAsync([.. OwnSetup.Contexts(kubeconfig), .. mistake]);

        var failed = report.Checks.Where(result => result.Status == CheckStatus.Fail).ToArray();
        Assert.True(
            failed is [var only] && only.Name == check && $"{only.Summary} {only.Remedy}".Contains(advice, StringComparison.Ordinal),
            CheckHost.Format(report));
    }
}
