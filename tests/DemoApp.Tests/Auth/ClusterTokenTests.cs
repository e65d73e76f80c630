using System.Net;
using System.Text.Json.Nodes;
using DemoApp.Platform.Targets;
using DemoApp.Tests.Running;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace DemoApp.Tests.Auth;

/// <summary>The lab's two people by their tokens of the cluster: the presenter, who may do everything there, and the viewer, who may look.</summary>
public sealed class ClusterTokenTests : IAsyncLifetime
{
    private readonly RunningApplication program = new("--Presenter:ClusterTokens=true");

    public ValueTask InitializeAsync() => program.InitializeAsync();

    public ValueTask DisposeAsync() => program.DisposeAsync();

    [Fact]
    public async Task Tokens_OfTheClustersPeople_GiveWhatTheyMayThere_AndWrongOnesAreCountedAsPasscodes()
    {
        var (presenter, viewer) = (await TokenAsync("presenter"), await TokenAsync("viewer"));
        Assert.Equal("presenter", await StopAsync(presenter));
        for (var n = 0; n < 15; n++)
        {
            Assert.Equal((HttpStatusCode.OK, true), await LiftAsync(presenter));
            Assert.Equal((HttpStatusCode.Forbidden, false), await LiftAsync(viewer));
        }
        // Each try asks twice, and ten are looked at.
        for (var n = 0; n < 5; n++)
        {
            Assert.Equal((HttpStatusCode.Unauthorized, false), await LiftAsync($"{viewer}{n}"));
        }
        Assert.Equal((HttpStatusCode.TooManyRequests, false), await LiftAsync(viewer));
    }

    /// <summary>Sets the emergency stop, and returns the name that every page then shows.</summary>
    private async Task<string?> StopAsync(string token)
    {
        using var client = program.Client();
        using var response = await client.SendAsync(HttpMethod.Post, "/api/v1/operations/stop", null, ("Authorization", $"Bearer {token}"));
        return (string?)JsonNode.Parse(await response.Content.ReadAsStringAsync())!["stop"]!["by"];
    }

    /// <summary>Lifts the emergency stop, also if there is none.</summary>
    private async Task<(HttpStatusCode Status, bool IsPresenter)> LiftAsync(string token)
    {
        using var client = program.Client();
        using var answer = await client.SendAsync(HttpMethod.Delete, "/api/v1/operations/stop", null, ("Authorization", $"Bearer {token}"));
        using var me = await client.SendAsync(HttpMethod.Get, "/api/v1/me", null, ("Authorization", $"Bearer {token}"));
        return (answer.StatusCode, (await me.Content.ReadAsStringAsync()).Contains("true", StringComparison.Ordinal));
    }

    /// <summary>As it stands in the kubeconfig that the lab writes.</summary>
    private async Task<string> TokenAsync(string user)
    {
        var kubeconfig = program.Services.GetRequiredService<Target>().Clusters[0].Kubeconfig!;
        var lines = await File.ReadAllLinesAsync(kubeconfig, TestContext.Current.CancellationToken);
        var at = Array.FindIndex(lines, line => line.Contains($"name: {user}", StringComparison.Ordinal));
        return lines[at..].First(line => line.Contains("token:", StringComparison.Ordinal)).Split(':')[1].Trim(' ', '"');
    }
}
