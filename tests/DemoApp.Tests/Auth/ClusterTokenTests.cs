using System.Net;
using System.Text.Json.Nodes;
using DemoApp.Tests.Running;
using k8s;
using k8s.Models;
using Xunit;

namespace DemoApp.Tests.Auth;

/// <summary>Two ServiceAccounts call with their tokens: anna may patch the rec, and ben may do nothing.</summary>
public sealed class ClusterTokenTests : IAsyncLifetime
{
    private readonly RunningApplication program = new("--Presenter:ClusterTokens=true");

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    private KubernetesClientConfiguration Administrator => KubernetesClientConfiguration.BuildConfigFromConfigFile(program.Kubeconfig);

    public ValueTask InitializeAsync() => program.InitializeAsync();

    public ValueTask DisposeAsync() => program.DisposeAsync();

    [Fact]
    public async Task Tokens_OfTheClustersPeople_GiveWhatTheyMayThere_AndWrongOnesAreCountedAsPasscodes()
    {
        var (presenter, viewer) = (await CreateTokenAsync("anna", ["demoapp"]), await CreateTokenAsync("ben", ["demoapp"]));
        await AllowPatchAsync("anna");
        Assert.Equal("system:serviceaccount:redis:anna", await StopAsync(presenter));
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

    [Fact]
    public async Task Token_ThatOpensTheApiServer_MakesNobodyAPresenter()
    {
        var ofAnAccount = await CreateTokenAsync("anna", audiences: []);
        await AllowPatchAsync("anna");

        Assert.Equal((HttpStatusCode.Unauthorized, false), await LiftAsync(ofAnAccount));
        Assert.Equal((HttpStatusCode.Unauthorized, false), await LiftAsync(Administrator.AccessToken));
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

    private async Task<string> CreateTokenAsync(string account, string[] audiences)
    {
        using var api = new k8s.Kubernetes(Administrator);
        await api.CoreV1.CreateNamespacedServiceAccountAsync(new() { Metadata = new() { Name = account } }, "redis", cancellationToken: Ct);
        var request = new Authenticationv1TokenRequest { Spec = new() { Audiences = audiences } };
        return (await api.CoreV1.CreateNamespacedServiceAccountTokenAsync(request, account, "redis", cancellationToken: Ct)).Status.Token;
    }

    private async Task AllowPatchAsync(string account)
    {
        using var api = new k8s.Kubernetes(Administrator);
        var role = new V1Role
        {
            Metadata = new() { Name = "breaker" },
            Rules = [new() { ApiGroups = ["app.redislabs.com"], Resources = ["redisenterpriseclusters"], Verbs = ["patch"] }],
        };
        var binding = new V1RoleBinding
        {
            Metadata = new() { Name = "breaker" },
            RoleRef = new() { ApiGroup = "rbac.authorization.k8s.io", Kind = "Role", Name = "breaker" },
            Subjects = [new() { Kind = "ServiceAccount", Name = account, NamespaceProperty = "redis" }],
        };
        await api.RbacAuthorizationV1.CreateNamespacedRoleAsync(role, "redis", cancellationToken: Ct);
        await api.RbacAuthorizationV1.CreateNamespacedRoleBindingAsync(binding, "redis", cancellationToken: Ct);
    }
}
