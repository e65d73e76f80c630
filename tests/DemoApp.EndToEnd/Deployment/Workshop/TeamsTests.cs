using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Deployment.RealClusters;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Deployment.Workshop;

/// <summary>Runs the commands of docs/team-labs.md on a real control plane, which has no kubelet and no Gateway controller.</summary>
public sealed class TeamsTests : IDisposable
{
    private static readonly string[] Teams = ["team-1", "team-2", "team-3"];

    private readonly ControlPlanes clusters = new();

    [Fact]
    public async Task ThreeTeams_OnARealControlPlane_GetALabAndARouteEach_AndOneCommandRemovesThem()
    {
        if (new ManualPage("team-labs.md").Scripts is not [var install, var remove])
        {
            throw new InvalidOperationException("The page has lost a step.");
        }
        await clusters.StartAsync(count: 1);
        var definitions = Path.Combine(Repository.Root, "tests", "DemoApp.EndToEnd", "Deployment", "Manifests", "definitions.yaml");
        await RunAsync($"kubectl apply -f '{definitions}'\nkubectl wait --for=condition=Established -f '{definitions}'");

        await RunAsync("kubectl create namespace team-1");

        await RunAsync(install.Replace("--teams 10", "--teams 3", StringComparison.Ordinal));

        var sheet = await File.ReadAllTextAsync(
            Path.Combine(clusters.Folder, "workshop", "sheet.md"), TestContext.Current.CancellationToken);
        await Assert.AllAsync(Teams, team => AssertTeamAsync(team, sheet));
        Assert.Equal("yes\nyes\nno\nno\n", await RunAsync("""
            kubectl -n demoapp-team-1 create rolebinding anna --role demoapp-port-forward --user anna >/dev/null
            kubectl --as anna -n demoapp-team-1 auth can-i get deployment/demoapp
            kubectl --as anna -n demoapp-team-1 auth can-i create pods --subresource portforward
            kubectl --as anna -n demoapp-team-1 auth can-i get secrets || true
            kubectl --as anna -n demoapp-team-2 auth can-i create pods --subresource portforward || true
            """));

        await RunAsync(remove);

        Assert.Equal("namespace/team-1\n", await RunAsync("kubectl get namespaces -o name | grep team-"));
    }

    public void Dispose() => clusters.Dispose();

    private async Task AssertTeamAsync(string team, string sheet)
    {
        // The pod exists only if the namespace's quota and its Pod Security Standard admit it.
        var pods = await Until.SeenAsync($"the pod of {team}", () => GetAsync(team, "pods"), list => list["items"]!.AsArray().Count == 1);
        var container = pods["items"]![0]!["spec"]!["containers"]![0]!;
        var stage = container["env"]!.AsArray().Single(variable => $"{variable!["name"]}" == "Stage__Address")!;
        var name = container["env"]!.AsArray().Single(variable => $"{variable!["name"]}" == "Workshop__Team")!;
        var route = (await GetAsync(team, "httproute/demoapp"))["spec"]!;
        var passcode = await RunAsync(
            $"kubectl -n demoapp-{team} get secret demoapp-presenter -o jsonpath={{.data.passcode}} | base64 -d");

        Assert.Equal("registry.example/demoapp:v1", $"{container["image"]}");
        Assert.Equal(team, $"{name["value"]}");
        Assert.Equal($"https://{team}.lab.example/", $"{stage["value"]}");
        Assert.Equal($"""["{team}.lab.example"]""", route["hostnames"]!.ToJsonString());
        Assert.Equal("""[{"name":"public","namespace":"gateways"}]""", route["parentRefs"]!.ToJsonString());
        Assert.Contains($"https://{team}.lab.example/admin\n    Passcode  {passcode}\n", sheet, StringComparison.Ordinal);
    }

    private async Task<JsonNode> GetAsync(string team, string name) =>
        JsonNode.Parse(await RunAsync($"kubectl -n demoapp-{team} get {name} -o json"))!;

    private async Task<string> RunAsync(string script)
    {
        var host = Repository.Program.EndsWith(".dll", StringComparison.Ordinal) ? "dotnet" : "";
        var demoapp = $"demoapp() {{ {host} '{Repository.Program}' \"$@\"; }}";
        return (await new RealClusters.Installation(clusters).TryRunAsync($"{demoapp}\n{script}")).Succeeded().Output;
    }
}
