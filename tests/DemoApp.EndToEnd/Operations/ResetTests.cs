using System.Net;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Operations;

/// <summary>A reset heals from any state, and touches only what needs it.</summary>
[Collection(Labs.Operations)]
public sealed class ResetTests(SharedLab shared) : SharedLabTests(shared)
{
    [Fact]
    public async Task Reset_FromTheMiddleOfABreakOfBothClusters_HealsAll()
    {
        await Lab.DoAsync("""{"kind":"federate","clusters":["demo-clustera","demo-clusterb"]}""");
        await Lab.BeginAsync("""{"kind":"break","clusters":["demo-clustera","demo-clusterb"],"confirm":"demo-clusterb"}""");
        await Until.SeenAsync("the outage", () => Lab.StatusAsync("/"), status => status is 500 or 504);

        await Lab.DoAsync(Requests.Reset);

        Assert.Equal((200, 200), (await Lab.StatusAsync("/"), await Lab.StatusAsync("/sites/demo-clusterb")));
    }

    [Fact]
    public async Task Reset_WithTheMajorityLost_BringsAllBackAndTwiceChangesNothing()
    {
        await Lab.DoAsync("""{"kind":"killPods","cluster":"demo-clustera","pods":1}""");
        var tooMany = await Lab.AskAsync("""{"kind":"killPods","cluster":"demo-clustera","pods":4}""");
        Assert.Equal(HttpStatusCode.UnprocessableEntity, tooMany.Status);
        await Lab.DoAsync("""{"kind":"killPods","cluster":"demo-clustera","pods":3}""");
        (await Lab.KubectlAsync("apply", "-f", Path.Combine(Repository.Root, "k8s", "chaos", "link-cut.yaml"))).Succeeded();
        Assert.NotEqual(200, await Lab.StatusAsync("/"));

        Assert.Contains("succeeded", (await Lab.DoAsync(Requests.Reset)).Values);
        Assert.Equal(200, await Lab.StatusAsync("/"));

        var objects = await ObjectsAsync();
        var writes = (await Lab.DoAsync(Requests.Reset))
            .Where(step => step.Key.Contains("patch", StringComparison.Ordinal) || step.Key.Contains("delete", StringComparison.Ordinal));
        Assert.Equal(["skipped"], writes.Select(step => step.Value).Distinct());
        Assert.Equal(objects, await ObjectsAsync());
    }

    [Fact]
    public async Task Reset_WithAFederatedServiceOfSomebodyElse_LeavesIt()
    {
        await KubectlAsync("apply", "-f", Path.Combine(Repository.Root, "k8s", "federation", "testdb-federated.yaml"));
        await KubectlAsync("label", "svc", "testdb-federated", "app.kubernetes.io/managed-by-");

        var reset = await Lab.DoAsync(Requests.Reset);

        // The deletion fails if the service is gone.
        (await Lab.KubectlAsync("-n", "redis", "delete", "service", "testdb-federated")).Succeeded();
        Assert.Equal("skipped", reset["demo-clustera: delete Service testdb-federated"]);
    }

    [Fact]
    public async Task Reset_WithACalicoFederationOfOthers_LeavesAndNamesItUntilItIsAdopted()
    {
        await KubectlAsync("label", "svc", "testdb", "federation=yes");
        await KubectlAsync("apply", "-f", Path.Combine(Repository.Root, "k8s", "federation", "testdb-federated.yaml"));
        await KubectlAsync("label", "svc", "testdb-federated", "app.kubernetes.io/managed-by-");
        await Until.SeenAsync(
            "a plan that names it", async () => $"{(await Lab.AskAsync(Requests.Reset, "?validateOnly=true")).Body["willHappen"]}",
            plan => plan.Contains("Left unchanged: the Service testdb-federated", StringComparison.Ordinal));

        var result = await ResetAsync();

        Assert.Contains("the label federation on the Service testdb in demo-clustera", result, StringComparison.Ordinal);
        Assert.Contains("the Service testdb-federated in demo-clustera", result, StringComparison.Ordinal);
        Assert.Equal("service/testdb\n", await KubectlAsync("get", "svc", "-l", "federation=yes", "-o", "name"));

        await KubectlAsync("label", "svc", "testdb-federated", "app.kubernetes.io/managed-by=demoapp");
        await Until.SeenAsync(
            "a plan that removes it", async () => $"{(await Lab.AskAsync(Requests.Reset, "?validateOnly=true")).Body["willHappen"]}",
            plan => plan.Contains("Removes the Service testdb-federated", StringComparison.Ordinal));

        Assert.DoesNotContain("Left unchanged", await ResetAsync(), StringComparison.Ordinal);
        Assert.Equal("", await KubectlAsync("get", "svc", "-l", "federation=yes", "-o", "name"));
    }

    [Theory]
    [InlineData("yes", "succeeded")]
    [InlineData("production", "failed")]
    public async Task FederateAndReset_OfARealServiceThatHadTheLabelBefore_KeepIt(string value, string status)
    {
        await using var replica = await Lab.ReplicaAsync();
        await KubectlAsync("label", "svc", "testdb", $"federation={value}");

        var ended = await replica.EndedAsync(await replica.BeginAsync("""{"kind":"federate"}"""));
        await replica.DoAsync(Requests.Reset);

        var label = await KubectlAsync("get", "svc", "testdb", "-o", "jsonpath={.metadata.labels.federation}");
        Assert.Equal((status, value), (ended.Status(), label));
    }

    [Fact]
    public async Task Reset_OfARealDatabaseFullOfOtherKeys_KeepsThem_AndNamesTheWayOut()
    {
        await using var replica = await Lab.ReplicaAsync();
        const string large = "shop:cart:0123456789abcdef0123456789abcdef";
        (await Lab.RedisAsync(0, "setrange", large, "2000000", "x")).Succeeded();
        await KubectlAsync("patch", "redb", "testdb", "--type=merge", """--patch={"spec":{"memorySize":"1MB"}}""");
        await Until.SeenAsync(
            "the warning", () => replica.AskAsync(Requests.Reset, "?validateOnly=true"),
            plan => $"{plan.Body}".Contains("is out of memory", StringComparison.Ordinal));

        var id = await replica.BeginAsync(Requests.Reset);

        await replica.OperationAsync(
            id, "the way out", view => $"{view}".Contains("A reset deletes only the shop", StringComparison.Ordinal));
        Assert.Equal("1\n", (await Lab.RedisAsync(0, "del", large)).Output);
        await replica.EndedAsync(id, "succeeded");
    }

    private async Task<string> ResetAsync() => $"{(await Lab.EndedAsync(await Lab.BeginAsync(Requests.Reset)))["result"]}";

    private async Task<string> KubectlAsync(params string[] arguments) =>
        (await Lab.KubectlAsync(["--context", "demo-clustera", "-n", "redis", .. arguments])).Succeeded().Output;

    /// <summary>Leaves out the resource versions, which change when a controller writes a status.</summary>
    private async Task<string> ObjectsAsync()
    {
        const string Fields = "jsonpath={range .items[*]}{.metadata.uid}:{.metadata.generation}:{.metadata.labels}:{.data.service} {end}";
        var seen = "";
        foreach (var cluster in new[] { "demo-clustera", "demo-clusterb" })
        {
            seen += (await Lab.KubectlAsync(
                "--context", cluster, "-n", "redis", "get", "rec,pods,svc,configmaps", "-l", "demoapp/record!=operation", "-o", Fields))
                .Succeeded().Output;
        }
        return seen;
    }
}
