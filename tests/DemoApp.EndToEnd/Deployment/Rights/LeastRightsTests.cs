using System.Net;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Deployment.Rights;

/// <summary>The Role grants what the program asks for while it does all it can, and nothing beside that.</summary>
[StartsEarly]
public sealed class LeastRightsTests
{
    private static readonly string RoleFile = Path.Combine(Repository.Root, "k8s", "base", "role.yaml");

    /// <summary>Granted although nothing here asks for it, each with its reason.</summary>
    private static readonly (string Verb, string Resource)[] ForOthers =
    [
        // API servers from 1.35 on ask for create where exec comes as a WebSocket, which is a GET.
        ("create", "pods/exec"),
    ];

    /// <summary>GKE's name for the API group of Multi-Cluster Services: the rights in both are granted by the same rules.</summary>
    private const string GoogleGroup = "net.gke.io";

    /// <summary>What every account may ask without a Role.</summary>
    private static readonly string[] Everyones = ["selfsubjectaccessreviews"];

    [Fact]
    [FullTier("It runs every kind of operation, in two labs.")]
    public async Task Role_OfEachRight_IsUsedByAFeature_AndNothingElseIsAskedFor()
    {
        // Multi-Cluster Services are used by objects of their own; the other products by Services.
        var asked = (await AskedAsync("calico", DoAllAsync)).Union(await AskedAsync("mcs", FederateAsync)).ToHashSet();
        var granted = GrantedRight.ReadAll(RoleFile).Where(right => right.Group != GoogleGroup).ToArray();

        Assert.All(asked, one => Assert.Equal("redis", one.Namespace));
        Assert.Equal("", string.Join('\n', asked.Where(one => !granted.Any(right => right.Covers(one)))));
        Assert.Equal("", string.Join('\n', granted.Where(right => !asked.Any(right.Covers) && !ForOthers.Contains((right.Verb, right.Resource)))));
    }

    [Fact]
    public void Role_NamesEveryRight_WithoutAWildcard()
    {
        var granted = GrantedRight.ReadAll(RoleFile);

        Assert.DoesNotContain("*", granted.SelectMany(right => new[] { right.Verb, right.Group, right.Resource }));
        Assert.DoesNotContain(granted, right => right.Resource is "secrets" or "serviceaccounts" or "roles" or "rolebindings");
        // What has a name that is known before has it in the rule.
        Assert.All(
            granted.Where(right => right is { Resource: "services", Verb: not "create" }),
            right => Assert.NotNull(right.Name),
            throwIfEmpty: true);
    }

    private static async Task<IEnumerable<AskedRight>> AskedAsync(string federation, Func<DemoProgram, DemoProgram, Task> work)
    {
        await using var lab = await DemoProgram.StartAsync("0.05", $"--Lab:Federation={federation}");
        await using var access = await LimitedAccess.CreateAsync(lab);
        await using var a = await ApiRecorder.StartAsync(lab, access.Kubeconfig, "demo-clustera");
        await using var b = await ApiRecorder.StartAsync(lab, access.Kubeconfig, "demo-clusterb");
        await using (var replica = await lab.ReplicaAsync(access.Kubeconfig, "--Report:Keep=configmap", "--Report:Most=1"))
        {
            await work(lab, replica);
        }
        return a.Asked.Keys.Concat(b.Asked.Keys).Where(one => !Everyones.Contains(one.Resource));
    }

    private static async Task FederateAsync(DemoProgram lab, DemoProgram replica)
    {
        await Until.SeenAsync(
            "the product", async () => (await replica.AskAsync("""{"kind":"federate"}""", "?validateOnly=true")).Body.ToJsonString(),
            plan => plan.Contains("Multi-Cluster Services", StringComparison.Ordinal));
        await replica.DoAsync("""{"kind":"federate"}""");
        await replica.DoAsync("""{"kind":"unfederate"}""");
    }

    private static async Task DoAllAsync(DemoProgram lab, DemoProgram replica)
    {
        await replica.ReadyToReportAsync();
        var plan = (await replica.AskAsync(Requests.Break, "?validateOnly=true")).Body;
        Assert.All(
            plan["steps"]!.AsArray(),
            step => Assert.Contains(step!["access"]?.GetValue<string>(), (string?[])["allowed", null]),
            throwIfEmpty: true);
        await replica.DoAsync("""{"kind":"federate"}""");
        await replica.DoAsync("""{"kind":"route","cluster":"demo-clustera","service":"group"}""");
        await replica.DoAsync("""{"kind":"killPods","cluster":"demo-clustera","pods":1}""");
        for (var run = 0; run < 2; run++)
        {
            await replica.DoAsync("""{"kind":"break","clusters":["demo-clustera"]}""");
            await replica.DoAsync("""{"kind":"repair","cluster":"demo-clustera"}""");
        }
        // Only one report is kept, and the pod that is killed next may begin another.
        await FindReportAsync(lab, replica);
        foreach (var fault in new[] { "link-cut", "kill-one-node" })
        {
            (await lab.KubectlAsync("--context", "demo-clustera", "apply", "-f", Path.Combine(Repository.Root, "k8s", "chaos", $"{fault}.yaml"))).Succeeded();
        }
        (await lab.KubectlAsync("--context", "demo-clustera", "-n", "redis", "delete", "configmap", "demoapp-route")).Succeeded();
        await replica.DoAsync("""{"kind":"route","cluster":"demo-clustera","service":"testdb"}""");
        await replica.DoAsync("""{"kind":"reset"}""");
        await replica.DoAsync("""{"kind":"unfederate"}""");
        var operations = await replica.OperationsAsync();
        Assert.All(operations, one => Assert.True(one!["kept"]!.GetValue<bool>()));
        Assert.Equal(["OperationStarted", "OperationSucceeded"], await lab.EventReasonsAsync(operations[0]!.Id()));
        Assert.Equal(HttpStatusCode.OK, (await replica.AskAsync("", "/stop")).Status);
        Assert.Equal(HttpStatusCode.OK, (await replica.AskAsync("", "/stop", HttpMethod.Delete)).Status);
    }

    private static async Task FindReportAsync(DemoProgram lab, DemoProgram replica)
    {
        // The report is found by its labels. Nobody asked for a page during its outage, so some of its times were not seen.
        var report = await Until.SeenAsync("a report in a ConfigMap", async () =>
        {
            var name = (await lab.KubectlAsync(
                "-n", "redis", "get", "configmaps", "-l", "demoapp=report,app.kubernetes.io/name=demoapp", "-o", "name")).Output.Trim();
            return (await replica.PageAsync($"/api/v1/reports/{name.Split("demoapp-report-")[^1]}?format=md")).Body;
        }, markdown => markdown.Contains("demo-clustera was down for", StringComparison.Ordinal));
        Assert.Contains("not seen", report, StringComparison.Ordinal);
        Assert.Equal(200, await replica.StatusAsync("/api/v1/reports"));
    }
}
