using System.Net.Sockets;
using System.Net.WebSockets;
using DemoApp.Tests.Running;
using k8s;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace DemoApp.Tests.Features.Board;

/// <summary>Holds the board to the API of this version's lab.</summary>
public sealed class BoardOnALabTests : IAsyncLifetime
{
    private readonly RunningApplication lab = new("--Workshop:Team=team-1");
    private readonly string kubeconfig = Path.GetTempFileName();

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync() => lab.InitializeAsync();

    public ValueTask DisposeAsync()
    {
        File.Delete(kubeconfig);
        return lab.DisposeAsync();
    }

    [Fact]
    [CiTier]
    public async Task Outage_IsShown_AndStartOverKeepsOrForgetsIt()
    {
        await using var board = await RunningBoard.StartAsync(
        [
            new() { Name = "team-1", Address = $"{lab.Address}", Passcode = RunningApplication.Passcode },
            new() { Name = "copied", Address = $"{lab.Address}", Passcode = RunningApplication.Passcode },
        ]);
        await board.WaitForAsync("- otherTeam", team => team["problem"]);
        await board.WaitForAsync("200 200", team => team["shopStatus"]);

        using var cluster = new k8s.Kubernetes(KubernetesClientConfiguration.BuildConfigFromConfigFile(lab.Kubeconfig));
        await cluster.CustomObjects.PatchNamespacedCustomObjectAsync(
            new k8s.Models.V1Patch("""{"spec":{"clusterRecovery":true}}""", k8s.Models.V1Patch.PatchType.MergePatch),
            "app.redislabs.com", "v1", "redis", "redisenterpriseclusters", "demo-clustera", cancellationToken: Ct);
        await board.WaitForAsync("504 504", team => team["shopStatus"]);
        await board.WaitForAsync("Silent Silent", team => team["progress"]?["outage"]?["bands"]?.AsArray().LastOrDefault()?["state"]);

        await board.StartOverAsync(board.Token, ["team-1", "copied"]);
        var teams = await board.WaitForAsync("succeeded failed", team => team["startOver"]?["status"]);

        Assert.Equal(
            ["Reset. Its results are kept.", "No reset is confirmed. This is the lab of team-1. Check teams.json."],
            teams.Select(team => $"{team!["startOver"]!["message"]}"));
        await board.WaitForAsync("abandoned abandoned", team => team["progress"]?["outage"]?["status"]);

        var oldCreation = (DateTimeOffset)teams[0]!["progress"]!["createdAt"]!;
        await board.StartOverAsync(board.Token, ["team-1"], forget: true);

        teams = await board.WaitForAsync("succeeded failed", team => team["startOver"]?["status"]);
        Assert.Equal("It is a new lab.", $"{teams[0]!["startOver"]!["message"]}");
        using var http = lab.Client();
        Assert.Equal("[]", await http.GetStringAsync("/api/v1/operations", Ct));
        teams = await board.WaitForAsync("- -", team => team["progress"]?["outage"]);
        Assert.True((DateTimeOffset)teams[0]!["progress"]!["createdAt"]! > oldCreation);
    }

    [Fact]
    [CiTier]
    public async Task Team_WithoutAnAddress_IsReachedByAPortForward_AndSoIsItsConsole()
    {
        await using var api = await StubServer.StartAsync(http => http.Request.Path.Value switch
        {
            "/api/v1/namespaces/demoapp-team-1/pods" => http.Response.WriteAsync("""
                {"items": [{"metadata": {"name": "old"}, "status": {"phase": "Failed"}},
                           {"metadata": {"name": "new"}, "status": {"phase": "Running"}}]}
                """),
            "/api/v1/namespaces/demoapp-team-1/pods/new/portforward" when http.Request.Query["ports"] == "8080" => ForwardAsync(http),
            _ => http.Response.WriteAsync("""{"items": []}"""),
        });
        await File.WriteAllTextAsync(kubeconfig, $$$"""
            clusters: [{name: hosting, cluster: {server: "{{{api.Address}}}"}}]
            users: [{name: me, user: {token: mine}}]
            contexts: [{name: hosting, context: {cluster: hosting, user: me}}]
            """, Ct);
        await using var board = await RunningBoard.StartAsync(
            [new() { Name = "team-1", Passcode = RunningApplication.Passcode }, new() { Name = "team-2" }],
            $"--Clusters:0:Kubeconfig={kubeconfig}", "--Clusters:0:Context=hosting");

        var teams = await board.WaitForAsync(
            "- The port-forward failed: no pod of DemoApp runs in the namespace demoapp-team-2.", team => team["message"]);

        Assert.Equal("team-1", $"{teams[0]!["progress"]!["team"]}");
        Assert.Contains("passcode", await board.Http.GetStringAsync($"{teams[0]!["console"]}", Ct), StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>Plays the kubelet: the first byte of a message is its channel, and a channel begins with the port's number.</summary>
    private async Task ForwardAsync(HttpContext http)
    {
        using var socket = await http.WebSockets.AcceptWebSocketAsync(http.WebSockets.WebSocketRequestedProtocols[0]);
        using var pod = new TcpClient(lab.Address.Host, lab.Address.Port);
        var ct = http.RequestAborted;
        await socket.SendAsync(new byte[] { 0, 0x90, 0x1f }, WebSocketMessageType.Binary, endOfMessage: true, ct);
        await Task.WhenAny(ToPodAsync(), FromPodAsync());

        async Task ToPodAsync()
        {
            while (socket.State == WebSocketState.Open)
            {
                await using var message = WebSocketStream.CreateReadableMessageStream(socket);
                await message.ReadExactlyAsync(new byte[1], ct);
                await message.CopyToAsync(pod.GetStream(), ct);
            }
        }

        async Task FromPodAsync()
        {
            var message = new byte[4096];
            while (await pod.GetStream().ReadAsync(message.AsMemory(1), ct) is > 0 and var length)
            {
                await socket.SendAsync(message.AsMemory(0, 1 + length), WebSocketMessageType.Binary, endOfMessage: true, ct);
            }
        }
    }
}
