using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Deployment.Own;
using DemoApp.EndToEnd.Operations;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Deployment.RealClusters;

/// <summary>
/// The real-cluster mode on real Kubernetes control planes. One program runs the lab there, in place of the kubelet and Redis Enterprise.
/// The program under test has only the rights that k8s/ grants, and its database is called shopdb.
/// </summary>
[StartsEarly]
public sealed class RealClusterStoryTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public Task Operator_InstallsPlaysTheStoryAndRemoves_AndNothingIsLeft() => InstallAndRemoveAsync(PlayAsync);

    [Fact]
    [FullTier("Its time limit and its rehearsal run in real time.")]
    public Task FaultsAndARehearsalFromALaptop_LeaveNothing() =>
        InstallAndRemoveAsync((demo, lab, clusters, _) => PlayFaultsAsync(demo, lab, clusters), afterwards: RehearseFromALaptopAsync);

    /// <summary>The lab sees no writes on these API servers, so a verdict can only come from observed states.</summary>
    [Fact]
    [FullTier("It plays two drills on two more real control planes.")]
    public async Task Drill_WithLabKubeconfig_IsDamagedOnlyIfDataWasDeleted()
    {
        using var clusters = new ControlPlanes();
        await clusters.StartAsync();
        await using var lab = await DemoProgram.StartAsync("0.05", $"--Lab:Kubeconfig={clusters.Kubeconfig}");
        foreach (var (deletesData, outcome) in new[] { (false, "repaired"), (true, "damaged") })
        {
            var drill = await PlayedDrill.BeginAsync(lab, incident: 6);
            if (deletesData)
            {
                (await lab.RedisAsync(0, "DEL", $"demoapp:canary:{drill.Id}")).Succeeded();
            }

            var remedy = string.Join('\n', (await drill.HintsAsync())[2]!["commands"]!.AsArray());
            (await Tool.RunAsync("sh", ["-ec", remedy], environment: clusters.Environment)).Succeeded();
            var debrief = (await drill.EndedAsync())["debrief"]!;
            Assert.True($"{debrief["outcome"]}" == outcome, $"{debrief}");
        }
    }

    /// <summary>Plays the story with nothing but two contexts, 100 ms away from both API servers.</summary>
    private static async Task RehearseFromALaptopAsync(ControlPlanes clusters)
    {
        var kubeconfig = Path.Combine(clusters.Folder, "laptop.kubeconfig");
        File.Copy(clusters.Kubeconfig, kubeconfig);
        using var first = await DistantCluster.StartAsync(kubeconfig, ControlPlanes.Names[0]);
        using var second = await DistantCluster.StartAsync(kubeconfig, ControlPlanes.Names[1]);
        await using var demo = await OwnSetup.Launch(kubeconfig).WhenHealthyAsync();

        var id = await demo.BeginAsync("""{"kind":"story","rehearsal":true,"pause":"2"}""");
        // At this pace, the 500 can be over between two requests.
        await demo.StatusBecomesAsync("/", 504);
        await demo.StatusBecomesAsync("/", 200);

        var story = await demo.OperationAsync(id, "to end", view => view["finishedAt"] is not null);
        Assert.True(story["steps"]!.AsArray().All(act => act!.Status() == "succeeded"), $"{story}");
        Assert.Contains("group", $"{story["steps"]![3]!["detail"]}", StringComparison.Ordinal);
        await demo.HealthyAsync();
    }

    private static async Task InstallAndRemoveAsync(
        Func<DemoProgram, DemoProgram, ControlPlanes, Installation, Task> play, Func<ControlPlanes, Task>? afterwards = null)
    {
        using var clusters = new ControlPlanes();
        await clusters.StartAsync();
        var installation = new Installation(clusters);
        await using var lab = await installation.StartLabAsync("shopdb");
        await installation.PrepareAsync();
        await installation.InstallAsync(lab);
        await using (var demo = await installation.StartPodAsync())
        {
            await SignInAsync(demo);
            await play(demo, lab, clusters, installation);
            Assert.DoesNotContain("not allowed", demo.Output, StringComparison.OrdinalIgnoreCase);
            Assert.DoesNotContain("forbidden", demo.Output, StringComparison.OrdinalIgnoreCase);
        }

        if (afterwards is not null)
        {
            await afterwards(clusters);
        }
        await installation.RemoveAsync();
        await installation.AssertNothingLeftAsync();
    }

    private static async Task SignInAsync(DemoProgram demo)
    {
        using var form = new FormUrlEncodedContent([new("passcode", DemoProgram.Passcode)]);
        using var signIn = await demo.Http.PostAsync(new Uri("/admin/sign-in", UriKind.Relative), form, Ct);
        var cookies = string.Join("; ", signIn.Headers.GetValues("Set-Cookie").Select(cookie => cookie.Split(';')[0]));
        using var request = new HttpRequestMessage(HttpMethod.Get, "/api/v1/me") { Headers = { { "Cookie", cookies } } };
        using var me = await demo.Http.SendAsync(request, Ct);
        Assert.True((bool)JsonNode.Parse(await me.Content.ReadAsStringAsync(Ct))!["presenter"]!);
    }

    private static async Task PlayAsync(DemoProgram demo, DemoProgram lab, ControlPlanes clusters, Installation installation)
    {
        var (home, remote) = (ControlPlanes.Names[0], ControlPlanes.Names[1]);
        Assert.Equal("shopdb", $"{(await demo.ClusterAsync())["database"]!["name"]}");
        (await lab.RedisAsync(0, "SET", "basket", "full")).Succeeded();
        await Until.SeenAsync("the write in the second cluster", () => lab.RedisAsync(1, "GET", "basket"), read => read.Output == "full\n");

        await demo.DoAsync("""{"kind":"break","clusters":["demo-clustera"],"confirm":"demo-clustera"}""");
        await demo.StatusBecomesAsync("/", 504);
        await demo.StatusBecomesAsync($"/sites/{remote}", 200);

        await demo.DoAsync(Requests.Federate);
        await demo.DoAsync("""{"kind":"route","cluster":"demo-clustera","service":"testdb-federated"}""");
        await demo.DoAsync("""{"kind":"route","cluster":"demo-clusterb","service":"group"}""");
        await demo.StatusBecomesAsync("/", 200);
        Assert.Equal("yes", await clusters.KubectlAsync(remote, "get service shopdb -o jsonpath={.metadata.labels.federation}"));
        // Applying the manifests again in the middle of a demo keeps the route.
        await installation.ApplyAgainAsync();
        Assert.Equal("testdb-federated", await clusters.KubectlAsync(home, "get configmap demoapp-route -o jsonpath={.data.service}"));

        await demo.DoAsync(Requests.Repair);
        await Until.SeenAsync("the write after the repair", () => lab.RedisAsync(0, "GET", "basket"), read => read.Output == "full\n");

        await demo.DoAsync(Requests.Reset);
        await demo.HealthyAsync();
        foreach (var cluster in JsonNode.Parse(await demo.Http.GetStringAsync("/api/v1/clusters", Ct))!.AsArray())
        {
            Assert.Empty(cluster!["notAllowed"]?.AsArray() ?? []);
            Assert.Equal("testdb", $"{cluster["route"]!["service"]}");
            Assert.Equal("", await clusters.KubectlAsync($"{cluster["name"]}", "get services -l federation -o name"));
        }
    }

    /// <summary>Plays each fault that real clusters have, and ends each in another way.</summary>
    private static async Task PlayFaultsAsync(DemoProgram demo, DemoProgram lab, ControlPlanes clusters)
    {
        await Until.SeenAsync(
            "the faults on offer", demo.ClusterAsync,
            cluster => string.Join(' ', cluster["faultKinds"]!.AsArray().Select(kind => kind!["kind"])) == "silent slow linkCut");

        await demo.DoAsync("""{"kind":"fault","clusters":["demo-clustera"],"fault":"silent"}""");
        await demo.StatusBecomesAsync("/", 504);
        await demo.DoAsync("""{"kind":"route","cluster":"demo-clustera","service":"group"}""");
        await demo.StatusBecomesAsync("/", 200);
        await demo.DoAsync(Requests.Reset);
        await demo.HealthyAsync();

        var slow = await demo.BeginAsync("""{"kind":"fault","clusters":["demo-clustera"],"fault":"slow","timeLimit":8}""");
        Assert.Equal("succeeded", (await demo.EndedAsync(slow)).Status());
        var limited = await demo.OperationAsync(
            slow, "ended by its limit", fault => fault["timeLimit"]!.Status() == "started" && !(bool)fault["timeLimit"]!["inProgress"]!);
        Assert.Equal("succeeded", (await demo.EndedAsync($"{limited["timeLimit"]!["operations"]!.AsArray()[^1]}")).Status());

        await demo.DoAsync("""{"kind":"fault","clusters":["demo-clustera"],"fault":"linkCut"}""");
        (await lab.RedisAsync(0, "SET", "behind-the-cut", "kept")).Succeeded();
        await demo.DoAsync("""{"kind":"break","clusters":["demo-clustera"],"confirm":"demo-clustera"}""");
        await demo.DoAsync(Requests.Repair);
        await demo.DoAsync("""{"kind":"fault","clusters":["demo-clusterb"],"fault":"linkCut"}""");
        await demo.DoAsync("""{"kind":"endFault","clusters":["demo-clustera","demo-clusterb"]}""");
        await Until.SeenAsync(
            "the write from behind the cut", () => lab.RedisAsync(1, "GET", "behind-the-cut"), read => read.Output == "kept\n");

        foreach (var cluster in ControlPlanes.Names)
        {
            Assert.Equal("", await clusters.KubectlAsync(cluster, "get networkchaos -o name"));
        }
    }
}
