using System.Net;
using System.Net.Http.Headers;
using System.Text;
using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Deployment.Clusters;
using DemoApp.EndToEnd.Deployment.Manifests;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Deployment.Rights;

/// <summary>Bearer tokens of the cluster beside the passcode: who may do something by kubectl may do it here, and nothing else.</summary>
[Collection(Labs.Clusters)]
public sealed class CallerRightsTests(SharedLab shared) : SharedLabTests(shared)
{
    private const string Break = """{"kind":"break","clusters":["demo-clustera"],"confirm":"demo-clustera"}""";
    private const string Kill = """{"kind":"killPods","cluster":"demo-clustera","pods":1}""";

    [Fact]
    public async Task Token_OfTheCluster_GivesTheRightsItHasThere_AndNoOthers()
    {
        using var overlay = new OwnOverlay("base", "components/cluster-tokens");
        (await Lab.KubectlAsync("apply", "-k", overlay.Folder)).Succeeded();
        using var pod = await Pod.CreateAsync(Lab, "demoapp");
        await using var program = await pod.StartAsync("--Presenter:ClusterTokens=true");
        await Until.SeenAsync("the rec", () => program.Http.GetStringAsync("/api/v1/clusters"), text => text.Contains("\"Running\"", StringComparison.Ordinal));

        await KubectlAsync(Lab, "create", "serviceaccount", "anna");
        var anna = await TokenAsync(Lab, "--audience=demoapp");
        var may = await AskAsync(program, anna, Break);
        Assert.Equal(
            (HttpStatusCode.Forbidden,
                "Not allowed for system:serviceaccount:redis:anna: patch redisenterpriseclusters/demo-clustera in namespace redis of demo-clustera (verb missing: patch)."),
            (may.Status, may.Body["detail"]!.GetValue<string>()));

        await KubectlAsync(Lab, "create", "role", "breaker", "--verb=patch", "--resource=redisenterpriseclusters.app.redislabs.com", "--resource-name=demo-clustera");
        await KubectlAsync(Lab, "create", "rolebinding", "breaker", "--role=breaker", "--serviceaccount=redis:anna");
        Assert.Equal(HttpStatusCode.OK, (await AskAsync(program, anna, Break, "?validateOnly=true")).Status);
        var kill = await AskAsync(program, anna, Kill);
        Assert.Equal(HttpStatusCode.Forbidden, kill.Status);
        Assert.Equal("pods", kill.Body["missing"]!["resource"]!.GetValue<string>());
        Assert.Contains("for system:serviceaccount:redis:anna", kill.Body["detail"]!.GetValue<string>(), StringComparison.Ordinal);
        var begun = await AskAsync(program, anna, Break);
        Assert.Equal((HttpStatusCode.Accepted, "system:serviceaccount:redis:anna"), (begun.Status, begun.Body["by"]?.GetValue<string>()));

        // Meant for the API server, and not for this program.
        Assert.Equal(HttpStatusCode.Unauthorized, (await AskAsync(program, await TokenAsync(Lab), Break)).Status);
        await KubectlAsync(Lab, "delete", "clusterrolebinding", "demoapp-tokenreviews");
        Assert.Equal(HttpStatusCode.Unauthorized, (await AskAsync(program, await TokenAsync(Lab, "--audience=demoapp"), Break)).Status);
        await Until.TrueAsync("the reason in the log", () => program.Output.Contains("the cluster could not check it", StringComparison.Ordinal));
        Assert.DoesNotContain(anna, program.Output, StringComparison.Ordinal);
    }

    private static async Task<string> TokenAsync(DemoProgram lab, params string[] how) => (await KubectlAsync(lab, ["create", "token", "anna", .. how])).Trim();

    private static async Task<string> KubectlAsync(DemoProgram lab, params string[] arguments) =>
        (await lab.KubectlAsync(["-n", "redis", .. arguments])).Succeeded().Output;

    private static async Task<(HttpStatusCode Status, JsonNode Body)> AskAsync(DemoProgram program, string token, string body, string query = "")
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, OperationCalls.Address + query) { Content = new StringContent(body, Encoding.UTF8, "application/json") };
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", token);
        using var answer = await program.Http.SendAsync(request, TestContext.Current.CancellationToken);
        return (answer.StatusCode, JsonNode.Parse(await answer.Content.ReadAsStringAsync(TestContext.Current.CancellationToken))!);
    }
}
